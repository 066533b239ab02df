using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Knows how people, spreadsheets and portals write that a value is unknown.</summary>
internal static partial class MissingValue
{
    private static readonly double[] Numbers =
        [99, 777, 888, 997, 998, 999, 8888, 9998, 9999, 99999, -7, -8, -9, -77, -88, -98, -99, -999, -9999];

    /// <summary>Gets whether a cell is a usual mark for an unknown value.</summary>
    /// <param name="column">The distinct cells of its column. Beside scores such as <c>+</c>, a dash means negative.</param>
    public static bool IsUsualMark(string cell, IEnumerable<string> column) =>
        CodeNormaliser.KeyOf(cell) is var key && (key == "-" ? !HasScores(column) : Mark().IsMatch(key) || DateCell.IsPlaceholder(cell));

    /// <summary>Gets whether a number such as 999 stands for an unknown value, because it lies far from all others.</summary>
    /// <param name="min">The smallest of the other values.</param>
    /// <param name="max">The largest of the other values.</param>
    public static bool IsUsualNumber(double value, double min, double max) =>
        Numbers.Contains(value) && (value < 0 ? min >= 0 || min - value > max - min : value - max > max - min);

    /// <summary>Gets whether tables often write a number for an unknown value.</summary>
    public static bool IsUsualNumber(double value) => Numbers.Contains(value);

    private static bool HasScores(IEnumerable<string> column)
    {
        var others = column.Select(CodeNormaliser.KeyOf).Where(key => key is not ("" or "-") && !Mark().IsMatch(key)).Distinct().ToList();
        return others is [var only] ? !only.Any(char.IsDigit) : others.Exists(Score().IsMatch);
    }

    // Also of GDC, cBioPortal, SPSS and Excel, and in German.
    [GeneratedRegex(@"^(na|nan|null|<na>|n/[ad]|n\. ?[ad]\.?|k\. ?a\.?|unknown|unk|unbekannt|missing|keine angabe|\?+|\.|'?-{2,3}"
        + @"|not (reported|available|applicable|done|known|assessed|evaluated|recorded|performed|measured|tested|determined|examined"
        + "|evaluable|assessable)"
        + @"|#(n/a|nv|null!|div/0!|value!|wert!|ref!|num!)"
        + @"|\[(not [a-z ]+|unknown|discrepancy|pending|completed)\])\z")]
    private static partial Regex Mark();

    [GeneratedRegex(@"^(\(?\++\)?|[0-4] ?\+|\+/-|\u00b1|pos|positive?)\z")]
    private static partial Regex Score();
}
