using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>
/// Proposes the typical value and spread of a number. Common variables have theirs from textbooks. Any other gets the rounded mean
/// and standard deviation of its column. The extreme values are first moved to the next ones, so that no single patient shows in them.
/// </summary>
/// <param name="IsKnown">Whether the figures are general knowledge.</param>
/// <param name="Doubts">The hospitals whose values seem to have another unit; they have no part in the figures.</param>
internal sealed partial record DraftScale(double Typical, double Spread, bool IsKnown, Dictionary<string, DataDoubt> Doubts)
{
    /// <summary>A hospital whose median differs from that of the middle hospital by more does not help to judge the others.</summary>
    private const double MaxUsualFactor = 3;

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
    public static bool IsInTextbooks(string name) => FindByName(name) is not null;

    /// <summary>Gets the scale that textbooks give a variable with this name, whatever its values; null for none.</summary>
    public static (double Typical, double Spread)? FindByName(string name) =>
        Known.Where(known => known.Name.IsMatch(name)).Select(known => ((double, double)?)(known.Typical, known.Spread)).FirstOrDefault();

    /// <summary>Gets a drafted variable's scale if it is that of the textbooks; else null.</summary>
    public static (double Typical, double Spread)? FindInTextbooks(Variable variable)
    {
        foreach (var (name, typical, spread) in Known)
        {
            if (name.IsMatch(variable.Name) && typical.Equals(variable.Typical) && spread.Equals(variable.Spread))
                return (typical, spread);
        }

        return null;
    }

    /// <param name="hospitals">The values of each hospital's included patients.</param>
    /// <param name="isTime">Whether they are survival times.</param>
    public static DraftScale Of(DraftColumn column, ILookup<string, double> hospitals, bool isTime)
    {
        Dictionary<string, DataDoubt> Judge(DraftScale scale) => hospitals
            .Select(h => (h.Key, Doubt: UnitComparison.Find(scale.ToVariable(column), h, isTime))).Where(h => h.Doubt is not null)
            .ToDictionary(h => h.Key, h => h.Doubt!);
        DraftScale Without(IEnumerable<string> some) => Of(column, [.. hospitals.ExceptBy(some, h => h.Key).SelectMany(h => h).Order()]);

        var medians = hospitals.Where(h => h.Any(v => v != 0)).Select(h => (h.Key, Count: h.Count(), Median: MedianSize(h))).ToList();
        var middle = MedianSize(medians.SelectMany(h => Enumerable.Repeat(h.Median, h.Count)));
        var far = medians.Where(h => Math.Max(h.Median / middle, middle / h.Median) > MaxUsualFactor).Select(h => h.Key).ToList();
        var found = Without(far.Count == 0 ? [] : far.Intersect(Judge(Without(far)).Keys));
        return found with { Doubts = Judge(found) };
    }

    private Variable ToVariable(DraftColumn column) =>
        new() { Name = column.Name, Type = VariableType.Number, Unit = column.Unit, Typical = Typical, Spread = Spread, KnownAt = default };

    private static double MedianSize(IEnumerable<double> values) =>
        values.Where(v => v != 0).Select(Math.Abs).Order().ToList() is [_, ..] sizes ? sizes[sizes.Count / 2] : 0;

    private static DraftScale Of(DraftColumn column, double[] sorted)
    {
        if (sorted.Length == 0)
            return new(0, 1, false, []);
        var (mean, deviation) = Summarise(sorted);

        // In another unit than usual, such as a share for a percentage, a known value would scale badly.
        foreach (var (name, typical, spread) in Known)
        {
            if (name.IsMatch(column.Name) && Math.Abs(sorted[sorted.Length / 2] - typical) <= 3 * spread && deviation > spread / 10
                && new DraftScale(typical, spread, true, []) is var known && UnitComparison.Find(known.ToVariable(column), sorted) is null)
                return known;
        }

        // The mean of a positive quantity keeps two digits, since hospitals compare their unit with it.
        var power = mean > 0 && sorted[sorted.Length / 10] >= 0 ? Math.Min(PowerOf(deviation), PowerOf(mean) - 1) : PowerOf(deviation);
        return new(Round(mean, power), Round(deviation, PowerOf(deviation) - 1), false, []);
    }

    private static (double Mean, double Deviation) Summarise(double[] sorted)
    {
        var extreme = (int)Math.Ceiling(ExtremeShare * sorted.Length);
        if (sorted.Length < MinValues || (float)sorted[extreme] == (float)sorted[^(extreme + 1)])
            return (0, sorted.Max(Math.Abs) is > 0 and var size ? Math.Pow(10, PowerOf(size)) : 1);
        var spread = Federation.Spread.Of(sorted.Select(v => (double?)Math.Clamp(v, sorted[extreme], sorted[^(extreme + 1)])));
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
