using System.IO.Enumeration;
using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>A cell of the results page that shows a benchmark's figure.</summary>
/// <param name="Line">Its line, from 0.</param>
/// <param name="Column">Its place when the line is split at each bar.</param>
/// <param name="Section">The anchor of the heading above it.</param>
/// <param name="Figure">
/// The name of a <see cref="BenchmarkRow"/>. With a star, it means the largest of all that match. The ending <c>@limit</c> means the row's
/// baseline, and <c>@ratio</c> its value over that.
/// </param>
internal sealed partial record FigureCell(int Line, int Column, string Section, string Figure)
{
    private const string LimitEnding = "@limit", RatioEnding = "@ratio";

    public string Benchmark => Figure.Split('/')[0];

    /// <summary>Replaces the first number in the cell's text, and keeps its style. A missed target is bold.</summary>
    /// <returns>Null if the rows lack the figure.</returns>
    public string? Fill(string text, IEnumerable<BenchmarkRow> rows)
    {
        var name = Figure.Split('@')[0];
        var ending = Figure[name.Length..];
        var row = rows.Where(candidate => FileSystemName.MatchesSimpleExpression(name, candidate.Name)).MaxBy(match => match.Value);
        var measured = ending switch
        {
            LimitEnding => row?.Limit,
            RatioEnding => row?.Ratio,
            _ => row?.Value,
        };
        if (row is null || measured is not { } value)
            return null;
        if (row.Unit == "share" && text.Contains('%'))
            value *= 100;
        if (row.Unit == "thousandths")
            value /= 1000;

        var plain = text.Replace("**", "").Trim();
        var filled = Number().Replace(plain, old => FormatLike(old, value), count: 1);
        var isMissed = !row.Met && ending != LimitEnding;
        // Without a target, only the page's author can tell whether a figure shows a weakness.
        var isWeakness = row.Target is null && text.Contains("**");
        return isMissed || isWeakness ? $" **{filled}** " : $" {filled} ";
    }

    public static bool HasNumber(string text) => Number().IsMatch(text);

    /// <summary>Returns true if some of the rows come from this cell's benchmark.</summary>
    public bool IsMeasuredBy(IEnumerable<BenchmarkRow> rows) =>
        rows.Any(row => row.Name.StartsWith(Benchmark + "/", StringComparison.Ordinal));

    private static string FormatLike(Match old, double value)
    {
        var digits = "#,0." + new string('0', old.Groups["decimals"].Length);
        var plus = old.Groups["sign"].Success && !double.IsNegative(value) ? "+" : "";
        return plus + value.ToString(digits);
    }

    [GeneratedRegex(@"(?<sign>[-+])?\d+(,\d{3})*(\.(?<decimals>\d+))?")]
    private static partial Regex Number();
}
