namespace Lamella.Evidence;

/// <summary>Draws shapes. Classes in the page's style set colours and strokes for light, dark and print.</summary>
internal static class Svg
{
    /// <summary>Class of the drawing for narrow screens, which only the page has.</summary>
    internal const string Narrow = "narrow";

    /// <summary>Draws the lines and labels of both axes' ticks.</summary>
    public static List<XElement> Grid(Axis x, Axis y)
    {
        double left = x[x.Low], right = x[x.High], bottom = y[y.Low], top = y[y.High];
        return
        [
            .. x.Ticks.SelectMany(
                t => new[] { Line(x[t], top, x[t], bottom, "grid"), Text(x[t], bottom + 16, x.Label(t), "small", "middle") }),
            .. y.Ticks.SelectMany(
                t => new[] { Line(left, y[t], right, y[t], "grid"), Text(left - 6, y[t] + 4, y.Label(t), "small", "end") }),
        ];
    }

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

    /// <summary>Draws the frame of a square plot from 0 to 1 on both axes.</summary>
    public static IEnumerable<XElement> UnitFrame(Axis x, Axis y, double left, double bottom, string xTitle, string yTitle)
    {
        foreach (var t in x.Ticks)
        {
            yield return Line(x[t], y[1], x[t], bottom, "grid");
            yield return Text(x[t], bottom + 16, x.Label(t), "small", "middle");
        }

        foreach (var t in y.Ticks)
        {
            yield return Line(left, y[t], x[1], y[t], "grid");
            yield return Text(left - 6, y[t] + 4, y.Label(t), "small", "end");
        }

        yield return Line(x[0], y[0], x[1], y[1], "chance");
        yield return Text((x[0] + x[1]) / 2, bottom + 34, xTitle, "small", "middle");
        yield return Text(left, y[1] - 10, yTitle, "small");
    }
}
