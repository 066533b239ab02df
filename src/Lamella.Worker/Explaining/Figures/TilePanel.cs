using System.Xml.Linq;
using NetVips;

namespace Lamella.Worker;

/// <summary>Draws the tiles that raise and lower predictions most, numbered and with a scale bar, as wide as a journal's page.</summary>
internal sealed class TilePanel(IReadOnlyList<PanelTile> tiles)
{
    private const int Columns = 6, Rows = 2, Side = 106, Gap = 4, TextRow = 18, Width = (Columns * (Side + Gap)) - Gap;

    /// <summary>Gets the tiles in the order of their numbers.</summary>
    public List<PanelTile> Shown { get; } =
        [.. Choose(tiles.Where(tile => tile.Contribution > 0)), .. Choose(tiles.Where(tile => tile.Contribution < 0))];

    /// <param name="folder">The folder of the case book.</param>
    /// <param name="output">What a positive contribution speaks for.</param>
    public XElement Draw(string folder, string output)
    {
        // One bar serves all tiles only if they show the same width of tissue.
        var hasOneScale = Shown.TrueForAll(tile => Math.Abs((tile.Microns / Shown[0].Microns ?? 0) - 1) < 0.005)
            || Shown.TrueForAll(tile => tile.Microns is null);
        var shapes = new List<XElement>();
        var y = 0.0;
        foreach (var direction in Shown.Index().GroupBy(tile => tile.Item.Contribution > 0))
        {
            shapes.Add(Svg.Text(0, y + 12, $"Tiles that {(direction.Key ? "raise" : "lower")} the prediction most", "strong"));
            shapes.Add(DrawRule(y + TextRow, direction.Key ? QuPathTiles.ForColor : QuPathTiles.AgainstColor));
            y += TextRow + (2 * Gap);
            foreach (var row in direction.Chunk(Columns))
            {
                foreach (var (column, (place, tile)) in row.Index())
                {
                    var x = column * (Side + Gap);
                    shapes.Add(DrawTile(x, y, Path.Combine(folder, tile.Picture)));
                    shapes.Add(Svg.Text(x + Side, y + Side + 13, $"{place + 1}", "small", "end"));
                    if (!hasOneScale || place == 0)
                        shapes.AddRange(ScaleBar.Draw(x, y + Side + 13, 0.4 * Side, tile.Microns / Side));
                }

                y += Side + TextRow;
            }

            y += 2 * Gap;
        }

        shapes.Add(Svg.Text(0, y + 10, $"Prediction: {output}"));
        return Svg.Plot("tiles", Width, y + 14, "Decisive tiles", description: "", shapes);
    }

    /// <summary>Takes each patient's strongest tile before anybody's second, so that one slide does not fill the panel.</summary>
    private static IEnumerable<PanelTile> Choose(IEnumerable<PanelTile> ofDirection) => ofDirection
        .OrderByDescending(tile => Math.Abs(tile.Contribution))
        .GroupBy(tile => tile.Patient)
        .SelectMany(own => own.Index())
        .OrderBy(tile => tile.Index).ThenByDescending(tile => Math.Abs(tile.Item.Contribution))
        .Select(tile => tile.Item)
        .Take(Columns * Rows);

    private static XElement DrawRule(double y, int[] color)
    {
        var rule = Svg.Rect(0, y, Width, Gap, "direction");
        rule.SetAttributeValue("fill", $"#{color[0]:x2}{color[1]:x2}{color[2]:x2}");
        return rule;
    }

    private static XElement DrawTile(double x, double y, string file)
    {
        var jpeg = File.ReadAllBytes(file);
        using var image = Image.JpegloadBuffer(jpeg);
        return Svg.Jpeg(x, y, Side, Side, jpeg, image.Width, image.Height);
    }
}

/// <summary>A decisive tile that has a picture.</summary>
/// <param name="Slide">The hospital's own name of its slide.</param>
/// <param name="Picture">The name of its picture in the case book.</param>
/// <param name="Microns">The width of the tissue in the picture; null if unknown.</param>
internal sealed record PanelTile(string Patient, string Slide, string Picture, double Contribution, double? Microns);
