using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>
/// The text of docs/results.md. A comment above a table, <c>figures: A | B</c>, names the figure of each column after the first. In these
/// names, <c>{}</c> stands for a row's key, which is the comment in its first cell, or else the code there. A row without a key
/// is left alone.
/// </summary>
internal sealed partial class ResultsPage
{
    /// <summary>The lines between a table's comment and its first row: the comment, the header and the rule.</summary>
    private const int LinesAboveRows = 3;

    private readonly string[] lines;

    public ResultsPage(string text)
    {
        lines = text.Split('\n');
        Cells = [.. FindCells()];
    }

    public static string File => Path.Combine(RealData.RepositoryRoot, "docs", "results.md");

    public IReadOnlyList<FigureCell> Cells { get; }

    public string Text => string.Join('\n', lines);

    /// <summary>Writes measured figures into their cells.</summary>
    /// <returns>The figures that the page expects of these benchmarks, but that the rows lack. Their cells stay as they are.</returns>
    public List<string> Fill(IReadOnlyList<BenchmarkRow> rows)
    {
        var missing = new List<string>();
        foreach (var cell in Cells)
        {
            if (!cell.IsMeasuredBy(rows))
                continue;
            var texts = lines[cell.Line].Split('|');
            if (cell.Fill(texts[cell.Column], rows) is { } filled)
                texts[cell.Column] = filled;
            else
                missing.Add(cell.Figure);
            lines[cell.Line] = string.Join('|', texts);
        }

        return missing;
    }

    private static string ToAnchor(string heading) => NotInAnchor().Replace(heading.ToLowerInvariant(), "").Trim().Replace(' ', '-');

    private static string ReadKey(string firstCell)
    {
        var comment = Comment().Match(firstCell);
        return comment.Success ? comment.Groups[1].Value : Code().Match(firstCell).Groups[1].Value;
    }

    [GeneratedRegex("^<!-- figures:(.*)-->")]
    private static partial Regex TableComment();

    [GeneratedRegex("<!-- (.*) -->")]
    private static partial Regex Comment();

    [GeneratedRegex("`(.*?)`")]
    private static partial Regex Code();

    [GeneratedRegex("[^a-z0-9 -]")]
    private static partial Regex NotInAnchor();

    private IEnumerable<FigureCell> FindCells()
    {
        var section = "";
        foreach (var (index, line) in lines.Index())
        {
            if (line.StartsWith("##", StringComparison.Ordinal))
                section = ToAnchor(line);
            var comment = TableComment().Match(line);
            if (!comment.Success)
                continue;
            var figures = comment.Groups[1].Value.Split('|', StringSplitOptions.TrimEntries);
            for (var row = index + LinesAboveRows; row < lines.Length && lines[row].StartsWith('|'); row++)
            {
                foreach (var cell in ReadRow(row, section, figures))
                    yield return cell;
            }
        }
    }

    private IEnumerable<FigureCell> ReadRow(int line, string section, string[] figures)
    {
        // A row begins with a bar, so its first cell is the second part.
        var texts = lines[line].Split('|');
        var key = ReadKey(texts[1]);
        if (key.Length == 0)
            yield break;
        foreach (var (index, figure) in figures.Index())
        {
            var column = index + 2;
            if (figure.Length > 0 && FigureCell.HasNumber(texts[column]))
                yield return new FigureCell(line, column, section, figure.Replace("{}", key));
        }
    }
}
