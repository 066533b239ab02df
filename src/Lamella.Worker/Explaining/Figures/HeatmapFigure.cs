using System.Xml.Linq;

namespace Lamella.Worker;

/// <summary>Draws the tissue of a slide beside its heatmap, with a scale bar and a legend, as wide as a journal's page.</summary>
/// <param name="slide">A slide with pictures and tiles. Its first map is drawn.</param>
/// <param name="range">Contribution at which colours end.</param>
internal sealed class HeatmapFigure(CaseSlide slide, double range)
{
    /// <summary>The longer side of each picture in the drawing, 85 mm, and the pixels that give it 300 dpi.</summary>
    private const int Side = 320, MinPixels = 1000;

    private const int Gap = 16, LegendSteps = 40, Quality = 92;

    /// <summary>The grey of usual tissue, on which the legend shows the colours.</summary>
    private const byte TissueGrey = 190;

    /// <param name="folder">The folder of the case book.</param>
    /// <param name="output">What a positive contribution speaks for.</param>
    public XElement Draw(string folder, string output)
    {
        var crop = Crop();
        var picture = SlidePyramid.Read(Path.Combine(folder, slide.Folder!, $"{crop.Level}"), crop.Left, crop.Top, crop.Columns, crop.Rows);
        var tissue = SlidePyramid.Encode(picture, Quality);
        Paint(picture, crop);
        var heatmap = SlidePyramid.Encode(picture, Quality);

        // Tiles are squares of tissue, so oblong pixels are stretched until they are drawn as squares.
        var stretchedRows = crop.Rows * slide.Across / slide.Down;
        var unitsPerColumn = Side / Math.Max(crop.Columns, stretchedRows);
        var width = crop.Columns * unitsPerColumn;
        var height = stretchedRows * unitsPerColumn;
        var micronsPerUnit = ScaleBar.GetMicronsAcross(slide) * crop.Step / unitsPerColumn;
        const int Right = Side + Gap;
        return Svg.Plot("heatmap", Right + Side, height + 76, "Heatmap", description: "",
            Svg.Jpeg(0, 0, width, height, tissue, crop.Columns, crop.Rows),
            Svg.Jpeg(Right, 0, width, height, heatmap, crop.Columns, crop.Rows),
            ScaleBar.Draw(0, height + 18, Side / 3.0, micronsPerUnit),
            DrawLegend(Right, height + 8),
            Svg.Text(0, height + 56, $"Prediction: {output}"),
            Svg.Text(0, height + 72, "Tissue that keeps its own colour in the heatmap was not read by the model.", "small"));
    }

    private static IEnumerable<XElement> DrawLegend(double x, double y)
    {
        const double StepWidth = (double)Side / (LegendSteps + 1);
        for (var step = 0; step <= LegendSteps; step++)
        {
            var color = new byte[3];
            Tint(color, TissueGrey, QuPathMap.GetColor(contribution: (2.0 * step / LegendSteps) - 1, range: 1));

            // Each step reaches to the end, under the later ones, so that no seams show.
            var shape = Svg.Rect(x + (step * StepWidth), y, Side - (step * StepWidth), 10, "legend-step");
            shape.SetAttributeValue("fill", $"#{Convert.ToHexStringLower(color)}");
            yield return shape;
        }

        yield return Svg.Text(x, y + 24, "lowers the prediction", "strong small");
        yield return Svg.Text(x + (Side / 2), y + 24, "no effect", "strong small", "middle");
        yield return Svg.Text(x + Side, y + 24, "raises the prediction", "strong small", "end");
    }

    /// <summary>Sets a pixel to a transparent colour on grey. The stain's own pink and blue would hide the colours.</summary>
    private static void Tint(Span<byte> pixel, double grey, byte[] color)
    {
        var opacity = color[3] / 255.0;
        for (var channel = 0; channel < 3; channel++)
            pixel[channel] = (byte)Math.Round((opacity * color[channel]) + ((1 - opacity) * grey));
    }

    /// <summary>Gets the part with tiles and a margin of one tile, at the coarsest level that is fine enough for print.</summary>
    private Window Crop()
    {
        var left = Math.Clamp(slide.X.Min() - slide.Across, 0, slide.Width - 1);
        var top = Math.Clamp(slide.Y.Min() - slide.Down, 0, slide.Height - 1);
        var width = Math.Clamp(slide.X.Max() + (2 * slide.Across), left + 1, slide.Width) - left;
        var height = Math.Clamp(slide.Y.Max() + (2 * slide.Down), top + 1, slide.Height) - top;
        var halvings = Math.Clamp((int)Math.Log2(Math.Max(width, height) / MinPixels), 0, slide.Levels - 1);
        var step = 1 << halvings;
        return new Window(slide.Levels - 1 - halvings, step, (int)(left / step), (int)(top / step),
            Math.Max(1, (int)(width / step)), Math.Max(1, (int)(height / step)));
    }

    private void Paint(RgbImage picture, Window crop)
    {
        // Tiles may overlap, so their grey comes from the tissue as it was.
        var tissue = picture with { Pixels = [.. picture.Pixels] };
        int Column(double x) => Math.Clamp((int)Math.Round(x / crop.Step) - crop.Left, 0, crop.Columns);
        int Row(double y) => Math.Clamp((int)Math.Round(y / crop.Step) - crop.Top, 0, crop.Rows);
        foreach (var (tile, contribution) in slide.Contributions[0].Index())
        {
            var color = QuPathMap.GetColor(contribution, range);
            var start = 3 * Column(slide.X[tile]);
            var end = 3 * Column(slide.X[tile] + slide.Across);
            for (var row = Row(slide.Y[tile]); row < Row(slide.Y[tile] + slide.Down); row++)
                TintRow(tissue.Row(row)[start..end], picture.Row(row)[start..end], color);
        }
    }

    private static void TintRow(ReadOnlySpan<byte> tissue, Span<byte> painted, byte[] color)
    {
        for (var at = 0; at < tissue.Length; at += 3)
            Tint(painted[at..], grey: (tissue[at] + tissue[at + 1] + tissue[at + 2]) / 3.0, color);
    }

    /// <summary>A rectangle in the pixels of a level.</summary>
    /// <param name="Step">Pixels of the finest level for one of this level.</param>
    private sealed record Window(int Level, int Step, int Left, int Top, int Columns, int Rows);
}
