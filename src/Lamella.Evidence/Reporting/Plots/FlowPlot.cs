namespace Lamella.Evidence;

/// <summary>Draws the boxes and arrows of a flow of patients.</summary>
internal static class FlowPlot
{
    public const string Id = "flow";

    private const double Width = 340, Row = 17, Padding = 10, Gap = 18, Stem = 24;
    private const int MaxLineLength = 42;

    public static XElement Draw(string id, List<Box> boxes, string remark)
    {
        var shapes = new List<XElement>();
        var y = 1.0;
        var stemTop = 0.0;
        foreach (var (left, head, text) in boxes)
        {
            var lines = Wrap(text);
            var height = ((lines.Count + 1) * Row) + (2 * Padding) - 4;
            shapes.Add(Svg.Rect(left + 1, y, Width - left - 2, height, "box"));
            shapes.Add(Svg.Text(left + Padding, y + Padding + 11, head, "strong"));
            shapes.AddRange(lines.Select((line, i) => Svg.Text(left + Padding, y + Padding + 11 + ((i + 1) * Row), line, "small")));
            if (left > 0)
                shapes.Add(Svg.Line(Stem, y + (height / 2), left + 1, y + (height / 2), "axis"));
            else if (stemTop == 0)
                stemTop = y + height;
            else
                shapes.AddRange([Svg.Line(Stem, stemTop, Stem, y, "axis"),
                    Svg.Path([(Stem - 4, y - 7), (Stem, y), (Stem + 4, y - 7)], "")]);
            y += height + Gap;
        }

        return Figure(
            Svg.Plot(id, Width, y - Gap + 1, "Flow of patients", string.Join(". ", boxes.Select(b => $"{b.Head}, {b.Text}")), shapes),
            El("b", "Flow of patients."), " Each is counted under the first reason that excludes them. A patient is also excluded if the "
                + "value for a criterion is unknown."
                + remark);
    }

    private static List<string> Wrap(string text)
    {
        var lines = new List<string>();
        foreach (var word in text.Split(' ').SelectMany(word => word.Chunk(MaxLineLength)).Select(letters => new string(letters)))
        {
            if (lines.Count > 0 && lines[^1].Length + word.Length < MaxLineLength)
                lines[^1] += " " + word;
            else
                lines.Add(word);
        }

        return lines;
    }

    internal sealed record Box(double Left, string Head, string Text);
}
