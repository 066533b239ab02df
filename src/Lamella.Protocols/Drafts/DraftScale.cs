using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>
/// Proposes the typical value and spread of a number. Common variables have theirs from textbooks. Any other gets the rounded mean
/// and standard deviation of its column. The extreme values are first moved to the next ones, so that no single patient shows in them.
/// </summary>
internal static partial class DraftScale
{
    /// <summary>Of fewer values, only the order of magnitude is written.</summary>
    private const int MinValues = 10;

    /// <summary>Share of the values at each end that count as extreme.</summary>
    private const double ExtremeShare = 0.01;

    private static readonly (Regex Name, double Typical, double Spread)[] Known =
    [
        (Age(), 60, 12), (Bmi(), 27, 5), (Ki67(), 25, 20), (Receptor(), 50, 40), (Lymphocytes(), 20, 20), (TumourSize(), 25, 15),
        (Nodes(), 2, 4), (Psa(), 10, 10),
        (Haemoglobin(), 13, 1.7), (Pressure(), 130, 18), (Cholesterol(), 200, 40),
    ];

    /// <summary>Gets whether textbooks give the typical value of a variable with this name.</summary>
    public static bool IsKnown(string name) => Known.Any(known => known.Name.IsMatch(name));

    /// <summary>Typical value and spread of a column, and whether they are general knowledge.</summary>
    public static (double Typical, double Spread, bool IsKnown) Of(DraftColumn column)
    {
        double[] values = [.. DraftGuess.ValuesOf(column, []).Where(double.IsFinite).Order()];
        if (values.Length == 0)
            return (0, 1, false);
        var (mean, deviation) = Summarise(values);

        // In another unit than usual, such as a share for a percentage, a known value would scale badly.
        foreach (var (name, typical, spread) in Known)
        {
            if (name.IsMatch(column.Name) && Math.Abs(values[values.Length / 2] - typical) <= 3 * spread && deviation > spread / 10)
                return (typical, spread, true);
        }

        return (Round(mean, PowerOf(deviation)), Round(deviation, PowerOf(deviation) - 1), false);
    }

    private static (double Mean, double Deviation) Summarise(double[] sorted)
    {
        var extreme = (int)Math.Ceiling(ExtremeShare * sorted.Length);
        if (sorted.Length < MinValues || (float)sorted[extreme] == (float)sorted[^(extreme + 1)])
            return (0, sorted.Max(Math.Abs) is > 0 and var size ? Math.Pow(10, PowerOf(size)) : 1);
        var spread = Spread.Of(sorted.Select(v => (double?)Math.Clamp(v, sorted[extreme], sorted[^(extreme + 1)])));
        return (spread.Mean!.Value, spread.Deviation!.Value);
    }

    private static int PowerOf(double value) => (int)Math.Floor(Math.Log10(value));

    /// <summary>Rounds to a multiple of a power of ten, so that the number prints without further digits.</summary>
    private static double Round(double value, int power) => double.Parse($"{(long)Math.Round(value / Math.Pow(10, power))}E{power}");

    [GeneratedRegex("(^|[^a-z])age([^a-z]|\\z)", RegexOptions.IgnoreCase)]
    private static partial Regex Age();

    [GeneratedRegex("(^|[^a-z])bmi([^a-z]|\\z)|body.?mass", RegexOptions.IgnoreCase)]
    private static partial Regex Bmi();

    [GeneratedRegex("ki.?67|mib.?1", RegexOptions.IgnoreCase)]
    private static partial Regex Ki67();

    [GeneratedRegex("^(er|pr|pgr|oestrogen|estrogen|progesterone)([^a-z].*)?(percent|pct|%|_p)\\z", RegexOptions.IgnoreCase)]
    private static partial Regex Receptor();

    [GeneratedRegex("(^|[^a-z])s?tils?([^a-z]|\\z)", RegexOptions.IgnoreCase)]
    private static partial Regex Lymphocytes();

    [GeneratedRegex("tumou?r.?(size|diameter).?(mm)?\\z", RegexOptions.IgnoreCase)]
    private static partial Regex TumourSize();

    [GeneratedRegex("positive.?(lymph)?.?nodes|nodes.?positive", RegexOptions.IgnoreCase)]
    private static partial Regex Nodes();

    [GeneratedRegex("(^|[^a-z])psa([^a-z]|\\z)", RegexOptions.IgnoreCase)]
    private static partial Regex Psa();

    [GeneratedRegex("ha?emoglobin|(^|[^a-z])hb([^a-z]|\\z)", RegexOptions.IgnoreCase)]
    private static partial Regex Haemoglobin();

    [GeneratedRegex("systolic|trestbps", RegexOptions.IgnoreCase)]
    private static partial Regex Pressure();

    [GeneratedRegex("(^|[^a-z])chol(esterol)?([^a-z]|\\z)", RegexOptions.IgnoreCase)]
    private static partial Regex Cholesterol();
}
