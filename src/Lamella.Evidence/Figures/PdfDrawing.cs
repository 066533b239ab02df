using AnyAscii;

namespace Lamella.Evidence;

/// <summary>
/// Writes a drawing as a PDF of one page: lines, paths, rectangles, circles, JPEG and text in Helvetica, which every PDF reader has.
/// The same drawing gives the same bytes. Libraries for PDF would add font files or native code to every program.
/// </summary>
internal static class PdfDrawing
{
    /// <summary>Points per pixel.</summary>
    private const double Scale = 0.75;

    /// <summary>Distance of the control points of a quarter circle, as a share of its radius.</summary>
    private const double Arc = 0.5523;

    private static readonly Encoding Western = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>Widths of the characters 32 to 126 in thousandths of the font size (Adobe font metrics).</summary>
    private static readonly int[] Regular = [
        278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556, 556, 556, 556, 556, 556, 556, 556,
        278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833, 722, 778, 667, 778, 722, 667,
        611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500, 222, 833,
        556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584];

    private static readonly int[] Bold = [
        278, 333, 474, 556, 556, 889, 722, 238, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556, 556, 556, 556, 556, 556, 556, 556,
        333, 333, 584, 584, 584, 611, 975, 722, 722, 722, 722, 667, 611, 778, 722, 278, 556, 722, 611, 833, 722, 778, 667, 778, 722, 667,
        611, 722, 667, 944, 667, 667, 611, 333, 278, 333, 584, 556, 333, 556, 611, 556, 611, 556, 333, 611, 611, 278, 278, 556, 278, 889,
        611, 611, 611, 611, 389, 556, 333, 611, 556, 778, 556, 556, 500, 389, 280, 389, 584];

    /// <summary>Gets the file of a drawing made by <see cref="FigureFiles"/>.</summary>
    public static byte[] Write(XElement drawing)
    {
        double width = Get(drawing, "width") * Scale, height = Get(drawing, "height") * Scale;
        var content = new StringBuilder(Line($"{Scale} 0 0 {-Scale} 0 {height} cm"));
        var opacities = drawing.Descendants().Attributes("opacity").Select(a => a.Value).Distinct().ToList();
        var pictures = drawing.Descendants().Where(e => e.Name.LocalName == "image").ToList();
        Append(content, drawing, opacities, pictures);

        // The pictures follow the six objects that every file has.
        var references = string.Concat(pictures.Select((_, i) => $"/P{i} {7 + i} 0 R "));
        var resources = pictures.Count == 0 ? "" : $"/XObject << {references}>> ";
        var states = string.Concat(opacities.Select((o, i) => $"/G{i} << /ca {Number(o):0.###} /CA {Number(o):0.###} >> "));
        string[] objects = [
            "<< /Type /Catalog /Pages 2 0 R >>",
            "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
            Line($"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 {width} {height}] /Contents 4 0 R /Resources ")
                + $"<< /Font << /F0 5 0 R /F1 6 0 R >> /ExtGState << {states}>> {resources}>> >>",
            $"<< /Length {content.Length} >>\nstream\n{content}endstream",
            "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding >>",
            "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica-Bold /Encoding /WinAnsiEncoding >>",
            .. pictures.Select(Picture)];
        var (file, places) = (new StringBuilder("%PDF-1.4\n"), new StringBuilder());
        for (var i = 0; i < objects.Length; i++)
        {
            places.Append($"{file.Length:0000000000} 00000 n \n");
            file.Append($"{i + 1} 0 obj\n{objects[i]}\nendobj\n");
        }

        var start = file.Length;
        file.Append($"xref\n0 {objects.Length + 1}\n0000000000 65535 f \n{places}")
            .Append($"trailer\n<< /Size {objects.Length + 1} /Root 1 0 R >>\nstartxref\n{start}\n%%EOF\n");
        return Encoding.Latin1.GetBytes(file.ToString());
    }

    private static void Append(StringBuilder content, XElement parent, List<string> opacities, List<XElement> pictures)
    {
        foreach (var shape in parent.Elements().Where(e => e.Name.LocalName != "title"))
        {
            content.Append("q\n");
            if (shape.Attribute("opacity") is { } opacity)
                content.Append($"/G{opacities.IndexOf(opacity.Value)} gs\n");
            if (shape.Name.LocalName == "g")
            {
                var move = shape.Attribute("transform")!.Value["translate(".Length..^1].Split(' ');
                content.Append($"1 0 0 1 {move[0]} {move[1]} cm\n");
                Append(content, shape, opacities, pictures);
            }
            else if (shape.Name.LocalName == "image")
            {
                // A picture fills the unit square, from the bottom up.
                var height = Get(shape, "height");
                content.Append(Line($"{Get(shape, "width")} 0 0 {-height} {Get(shape, "x")} {Get(shape, "y") + height} cm"));
                content.Append($"/P{pictures.IndexOf(shape)} Do\n");
            }
            else if (shape.Name.LocalName == "text")
            {
                content.Append(Text(shape));
            }
            else
            {
                content.Append(Outline(shape)).Append(Paint(shape));
            }

            content.Append("Q\n");
        }
    }

    private static string Picture(XElement shape)
    {
        var jpeg = Convert.FromBase64String(shape.Attribute(Svg.Link)!.Value.Split(',')[1]);
        return $"<< /Type /XObject /Subtype /Image /Width {Get(shape, "data-columns")} /Height {Get(shape, "data-rows")} "
            + $"/ColorSpace /DeviceRGB /BitsPerComponent 8 /Filter /DCTDecode /Length {jpeg.Length} >>\n"
            + $"stream\n{Encoding.Latin1.GetString(jpeg)}\nendstream";
    }

    private static string Outline(XElement shape)
    {
        switch (shape.Name.LocalName)
        {
            case "line":
                return Line($"{Get(shape, "x1")} {Get(shape, "y1")} m {Get(shape, "x2")} {Get(shape, "y2")} l");
            case "rect":
                return Line($"{Get(shape, "x")} {Get(shape, "y")} {Get(shape, "width")} {Get(shape, "height")} re");
            case "circle":
                double x = Get(shape, "cx"), y = Get(shape, "cy"), r = Get(shape, "r"), c = r * Arc;
                return Line($"{x + r} {y} m {x + r} {y + c} {x + c} {y + r} {x} {y + r} c {x - c} {y + r} {x - r} {y + c} {x - r} {y} c")
                    + Line($"{x - r} {y - c} {x - c} {y - r} {x} {y - r} c {x + c} {y - r} {x + r} {y - c} {x + r} {y} c h");
            default:
                // Paths consist of M, L and Z.
                return string.Concat(shape.Attribute("d")!.Value.Split(' ', StringSplitOptions.RemoveEmptyEntries).Chunk(2)
                    .Select(p => p[0] == "Z" ? "h\n" : $"{p[0][1..]} {p[1]} {(p[0][0] == 'M' ? "m" : "l")}\n"));
        }
    }

    private static string Paint(XElement shape)
    {
        var (fill, stroke) = (Colour(shape, "fill"), Colour(shape, "stroke"));
        var isFilled = fill is not null && shape.Name.LocalName != "line";
        var style = new StringBuilder(isFilled ? $"{fill} rg\n" : "");
        if (stroke is null)
            return style + (isFilled ? "f\n" : "n\n");
        style.Append($"{stroke} RG\n").Append(Line($"{(shape.Attribute("stroke-width") is null ? 1 : Get(shape, "stroke-width"))} w"));
        if (shape.Attribute("stroke-dasharray") is { Value: not "none" } dashes)
            style.Append($"[{dashes.Value}] 0 d\n");
        if (shape.Attribute("stroke-linecap") is not null)
            style.Append("1 J\n");
        if (shape.Attribute("stroke-linejoin") is not null)
            style.Append("1 j\n");
        return style + (isFilled ? "B\n" : "S\n");
    }

    private static string Text(XElement shape)
    {
        // Helvetica has no minus and no arrows, and only western letters: others are written in Latin ones.
        var text = shape.Value.Replace('\u2212', '\u2013').Replace('\u2190', '\u2039').Replace('\u2192', '\u203A');
        var bytes = Western.GetBytes(string.Concat(text.EnumerateRunes().Select(letter => letter.ToString())
            .Select(letter => Western.GetString(Western.GetBytes(letter)) == letter ? letter : letter.Transliterate())));
        var (size, isBold) = (Get(shape, "font-size"), Get(shape, "font-weight") >= 600);
        var width = bytes.Sum(b => b is >= 32 and <= 126 ? (isBold ? Bold : Regular)[b - 32] : Regular['n' - 32]) * size / 1000;
        var x = Get(shape, "x") - (shape.Attribute("text-anchor")?.Value switch { "middle" => width / 2, "end" => width, _ => 0 });
        return $"{Colour(shape, "fill")} rg\nBT\n" + Line($"/F{(isBold ? 1 : 0)} {size} Tf")
            + Line($"1 0 0 -1 {x} {Get(shape, "y")} Tm") + $"<{Convert.ToHexString(bytes)}> Tj\nET\n";
    }

    /// <summary>Gets a colour as three shares; null if there is none.</summary>
    private static string? Colour(XElement shape, string name)
    {
        if (shape.Attribute(name)?.Value is not ['#', .. var digits])
            return null;
        var channels = digits.Length == 3 ? digits.Select(d => $"{d}{d}") : digits.Chunk(2).Select(d => new string(d));
        return string.Join(' ', channels.Select(c => (Convert.ToInt32(c, 16) / 255.0).ToString("0.###")));
    }

    private static double Get(XElement shape, string name) => shape.Attribute(name) is { } attribute ? Number(attribute.Value) : 0;

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>Gets a line with its numbers as PDF writes them, without exponents.</summary>
    private static string Line(FormattableString line) =>
        string.Format(line.Format, [.. line.GetArguments().Select(a => a is double d ? d.ToString("0.###") : a)]) + "\n";
}
