namespace Lamella.Evidence;

/// <summary>Draws shapes. Classes in the page's style set colours and strokes for light, dark and print.</summary>
internal static class Svg
{
    /// <summary>The width of a drawing that fits a phone.</summary>
    public const double PanelWidth = 340;

    /// <summary>Class of the drawing for narrow screens, which only the page has.</summary>
    internal const string Narrow = "narrow";

    /// <summary>The attribute with a picture's bytes, in the form that drawing programs read too.</summary>
    internal static readonly XName Link = XName.Get("href", "http://www.w3.org/1999/xlink");

    /// <summary>
    /// Creates a drawing with a title and a description for screen readers. <paramref name="id"/> must be unique on the page.
    /// </summary>
    public static XElement Plot(string id, double width, double height, string title, string description, params object?[] content) => El(
        "svg",
        At("viewBox", $"0 0 {N(width)} {N(height)}"),
        At("style", $"max-width:{N(width * 1.15)}px"),
        At("role", "img"),
        At("aria-labelledby", $"{id}-t {id}-d"),
        El("title", At("id", id + "-t"), title),
        El("desc", At("id", id + "-d"), description),
        content);

    /// <summary>Creates a drawing for the summary. It has no style attribute, which a console would refuse.</summary>
    public static XElement Panel(double height, string description, IEnumerable<XElement> shapes) =>
        El("svg", At("viewBox", $"0 0 {N(PanelWidth)} {N(height)}"), At("role", "img"), At("aria-label", description), shapes);

    /// <summary>Draws a line.</summary>
    public static XElement Line(double x1, double y1, double x2, double y2, string style) =>
        El("line", At("x1", N(x1)), At("y1", N(y1)), At("x2", N(x2)), At("y2", N(y2)), Class(style));

    /// <summary>Writes a text.</summary>
    public static XElement Text(double x, double y, string text, string style = "", string anchor = "start") =>
        El("text", At("x", N(x)), At("y", N(y)), At("text-anchor", anchor), style.Length > 0 ? Class(style) : null, text);

    /// <summary>Draws a path through points.</summary>
    public static XElement Path(IEnumerable<(double X, double Y)> points, string style, bool closed = false) =>
        El("path", At("d", string.Join(' ', points.Select((p, i) => $"{(i == 0 ? 'M' : 'L')}{N(p.X)} {N(p.Y)}")) + (closed ? " Z" : "")),
            Class(style));

    /// <summary>Draws a rectangle.</summary>
    public static XElement Rect(double x, double y, double width, double height, string style) =>
        El("rect", At("x", N(x)), At("y", N(y)), At("width", N(width)), At("height", N(height)), Class(style));

    /// <summary>Draws a JPEG picture in colour, stretched to a rectangle. A PDF needs its numbers of pixels.</summary>
    public static XElement Jpeg(double x, double y, double width, double height, byte[] jpeg, int columns, int rows) => El(
        "image",
        At("x", N(x)), At("y", N(y)), At("width", N(width)), At("height", N(height)), At("preserveAspectRatio", "none"),
        At("data-columns", columns), At("data-rows", rows),
        new XAttribute(XNamespace.Xmlns + "xlink", Link.NamespaceName),
        new XAttribute(Link, $"data:image/jpeg;base64,{Convert.ToBase64String(jpeg)}"));

    /// <summary>Draws a mark whose shape and colour show the kind of arm.</summary>
    public static XElement Mark(string kind, double x, double y, double r = 4.5) => kind switch
    {
        "pooled" => Path([(x, y - (r * 1.3)), (x + (r * 1.3), y), (x, y + (r * 1.3)), (x - (r * 1.3), y)], "mark pooled", closed: true),
        "ensemble" => Rect(x - (r * 0.9), y - (r * 0.9), r * 1.8, r * 1.8, "mark ensemble"),
        "local" => Path([(x, y - (r * 1.15)), (x + (r * 1.15), y + r), (x - (r * 1.15), y + r)], "mark local", closed: true),
        _ => El("circle", At("cx", N(x)), At("cy", N(y)), At("r", N(r)), Class("mark " + kind)),
    };

    /// <summary>Formats a number for SVG.</summary>
    public static string N(double value) => Math.Round(value, 2).ToString("0.##");

    /// <summary>Joins two drawings of one plot, of which a page shows the one that fits its screen.</summary>
    internal static XElement FitScreen(XElement wide, XElement narrow)
    {
        narrow.SetAttributeValue("class", Narrow);
        narrow.SetAttributeValue("style", "min-width:0");
        return El("div", wide, narrow);
    }

    /// <summary>Shortens a label in its middle, since similar names often differ at their end.</summary>
    internal static string Shorten(string label, int maxLength) => label.Length <= maxLength ? label
        : $"{label[..((maxLength - 1) / 2)]}\u2026{label[^(maxLength / 2)..]}";
}
