using System.Xml;

namespace Lamella.Evidence;

/// <summary>Builds pages as trees, so that all text is escaped and every tag closed.</summary>
internal static class Html
{
    private static readonly HashSet<string> Void = ["br", "col", "hr", "link", "meta"];

    /// <summary>Creates an element. Strings become text, nulls are skipped, sequences are flattened.</summary>
    public static XElement El(string name, params object?[] content) => new(name, content);

    public static XAttribute Class(string names) => new("class", names);

    public static XAttribute At(string name, object value) => new(name, value);

    /// <summary>Creates a page's head with its title, the common style and the page's own style.</summary>
    public static XElement Head(string title, string style = "") => El(
        "head",
        El("meta", At("charset", "utf-8")),
        El("meta", At("name", "viewport"), At("content", "width=device-width, initial-scale=1")),
        El("meta", At("name", "color-scheme"), At("content", "light dark")),
        El("title", title),
        El("style", ReportStyle.Css + style));

    /// <summary>Creates a section with a linkable heading.</summary>
    public static XElement Section(string id, string heading, params object?[] content) =>
        El("section", At("id", id), El("h2", heading), content);

    /// <summary>Creates a table that scrolls sideways on narrow screens. The first cell of each row is its heading.</summary>
    public static XElement Table(string caption, IEnumerable<object> head, IEnumerable<object?[]> rows) => El(
        "div",
        Class("table"),
        El("p", Class("caption"), caption),
        El(
            "div",
            Class("scroll"),
            At("tabindex", "0"),
            El(
                "table",
                At("aria-label", caption),
                El("thead", El("tr", head.Select(h => El("th", At("scope", "col"), h)))),
                El("tbody", rows.Select(r => El("tr", El("th", At("scope", "row"), r[0]), r.Skip(1).Select(Cell)))))));

    private static XElement Cell(object? content) => content is XElement { Name.LocalName: "td" } cell ? cell : El("td", content);

    /// <summary>Creates a figure with its caption.</summary>
    public static XElement Figure(object plot, params object?[] legend) =>
        El("figure", El("div", Class("plot"), At("tabindex", "0"), plot), El("figcaption", legend));

    /// <summary>Writes the page as HTML 5 that is also well-formed XML.</summary>
    public static void Write(Stream stream, XElement html)
    {
        foreach (var element in html.DescendantsAndSelf())
        {
            foreach (var attribute in element.Attributes())
                attribute.Value = Printable(attribute.Value);

            // HTML allows only void elements to be self-closing; SVG allows any.
            if (element.IsEmpty && !Void.Contains(element.Name.LocalName) && !element.AncestorsAndSelf("svg").Any())
                element.Value = "";
        }

        foreach (var text in html.DescendantNodes().OfType<XText>())
            text.Value = CommandName.Rename(Printable(text.Value));
        stream.Write("<!DOCTYPE html>\n"u8);
        using var writer = XmlWriter.Create(stream, new XmlWriterSettings
        {
            OmitXmlDeclaration = true,
            Encoding = new System.Text.UTF8Encoding(false),
            NewLineHandling = NewLineHandling.None,
        });
        html.Save(writer);
    }

    /// <summary>Reads a page that <see cref="Write"/> wrote, and closes its stream.</summary>
    internal static XElement Read(Stream stream)
    {
        using var reader = new StreamReader(stream);
        _ = reader.ReadLine();
        return XElement.Parse(reader.ReadToEnd(), LoadOptions.PreserveWhitespace);
    }

    /// <summary>Replaces characters that XML does not allow (control characters, unpaired surrogates).</summary>
    private static string Printable(string text) => text.All(XmlConvert.IsXmlChar)
        ? text
        : string.Concat(text.EnumerateRunes().Select(r => r.IsBmp && !XmlConvert.IsXmlChar((char)r.Value) ? "\uFFFD" : r.ToString()));
}
