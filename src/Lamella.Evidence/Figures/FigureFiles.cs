using System.Xml;

namespace Lamella.Evidence;

/// <summary>Writes the figures of a report as files, <c>figures/*.svg</c> and <c>*.pdf</c>, that need nothing else.</summary>
internal static class FigureFiles
{
    /// <summary>Name of the folder.</summary>
    public const string FolderName = "figures";

    private const double Margin = 12, Gap = 14, LegendRow = 19;
    private const int Columns = 3;
    private static readonly XNamespace Space = "http://www.w3.org/2000/svg";

    /// <summary>Writes every figure with a title, which the summary's lack. Panels of one figure become one file.</summary>
    public static void Write(string folder, XElement page)
    {
        foreach (var figure in ListTitled(page))
            WriteAs(folder, GetName(figure), figure);
    }

    public static IEnumerable<string> ListNames(XElement page) => ListTitled(page).Select(GetName);

    /// <summary>Writes a notice in place of a figure, so that scripts find its file and no earlier version of it stays.</summary>
    public static void WriteWithheld(string folder, string name)
    {
        const string Notice = "This figure is withheld, because it could reveal a small group of patients.";
        WriteAs(folder, name, Figure(Svg.Plot(name, width: 480, height: 26, "Withheld", Notice, Svg.Text(0, 14, Notice))));
    }

    /// <summary>Writes one figure under a name that scripts expect; nothing for null.</summary>
    public static void WriteAs(string folder, string name, XElement? figure)
    {
        if (figure is null)
            return;

        var drawing = Draw(ListPlots(figure), [.. figure.Descendants("li").Select((item, i) => LegendItem(item, i * LegendRow))]);
        var path = Path.Combine(folder, name);
        DurableFile.Replace(path + ".svg", stream => WriteSvg(stream, drawing));
        DurableFile.Replace(path + ".pdf", stream => stream.Write(PdfDrawing.Write(drawing)));
    }

    private static IEnumerable<XElement> ListTitled(XElement page) =>
        page.Descendants("figure").Where(figure => figure.Descendants("svg").Elements("title").Any());

    private static string GetName(XElement figure) => ListPlots(figure)[0].Element("title")!.Attribute("id")!.Value[..^2].TrimEnd('0');

    private static List<XElement> ListPlots(XElement figure) =>
        [.. figure.Descendants("svg").Where(plot => plot.Attribute("class")?.Value != Svg.Narrow)];

    private static void WriteSvg(Stream stream, XElement drawing)
    {
        using var writer = XmlWriter.Create(stream, new XmlWriterSettings { Indent = true, NewLineChars = "\n" });
        drawing.Save(writer);
    }

    /// <summary>Draws an item of the page's legend: a line in the colour of its arm, and the text.</summary>
    private static XElement LegendItem(XElement item, double y) => El("g",
        Svg.Line(0, y, 20, y, item.Attribute("class")!.Value.Replace("arm", "curve")), Svg.Text(28, y + 4, item.Value));

    /// <summary>Lays plots out in rows, on white, and the legend below.</summary>
    private static XElement Draw(List<XElement> plots, XElement[] legend)
    {
        var sizes = plots.ConvertAll(p => p.Attribute("viewBox")!.Value.Split(' '))
            .ConvertAll(b => (Width: Number(b[2]), Height: Number(b[3])));
        double cellWidth = sizes.Max(s => s.Width) + Gap, cellHeight = sizes.Max(s => s.Height) + Gap;
        var width = (Math.Min(plots.Count, Columns) * cellWidth) - Gap + (2 * Margin);
        var bottom = ((plots.Count + Columns - 1) / Columns * cellHeight) - Gap + (2 * Margin);
        var height = bottom + (legend.Length * LegendRow);
        return new XElement(
            Space + "svg",
            At("width", Svg.N(width)), At("height", Svg.N(height)), At("viewBox", $"0 0 {Svg.N(width)} {Svg.N(height)}"),
            At("font-family", "Helvetica, Arial, sans-serif"),
            new XElement(Space + "title", string.Join("; ", plots.Select(p => p.Element("title")!.Value))),
            new XElement(Space + "rect", At("width", Svg.N(width)), At("height", Svg.N(height)), At("fill", "#fff")),
            plots.Select((plot, i) => new XElement(
                Space + "g",
                At("transform", $"translate({Svg.N(Margin + (i % Columns * cellWidth))} {Svg.N(Margin + (i / Columns * cellHeight))})"),
                plot.Elements().Where(e => e.Name.LocalName is not ("title" or "desc")).Select(Styled))),
            new XElement(
                Space + "g",
                At("transform", $"translate({Svg.N(Margin)} {Svg.N(bottom)})"),
                legend.SelectMany(l => l.Elements()).Select(Styled)));
    }

    private static XElement Styled(XElement shape)
    {
        var isText = shape.Name.LocalName == "text";
        return new XElement(
            Space + shape.Name.LocalName,
            shape.Attributes().Where(a => a.Name != "class"),
            FigureStyle.AttributesOf(shape.Attribute("class")?.Value ?? "")
                .Where(a => shape.Attribute(a.Name) is null)
                .Where(a => isText || !a.Name.LocalName.StartsWith("font", StringComparison.Ordinal)),
            isText ? shape.Value : null);
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
