using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Finds numbers that stand for an unknown value: 999 far from all others, and 0 where nobody can have it.</summary>
internal static partial class Placeholders
{
    /// <summary>Fewer zeros in a column of times, or fewer equal extremes, may all be true.</summary>
    public const int MinRepeats = 3;

    /// <summary>Fewer values say nothing about what is possible.</summary>
    private const int MinValues = 20;

    /// <summary>True times or sizes of 0 are rarer than this share, unless they are rounded coarsely.</summary>
    private const double MinZeroShare = 0.05;

    /// <summary>A 0 stands out if it is so many times as frequent, or as far away, as the lowest other values are.</summary>
    private const int MinContrast = 4;

    /// <summary>The number of different values with which a 0 is compared.</summary>
    private const int Neighbours = 6;

    private const int AdultAge = 18;

    /// <summary>Lists the placeholders among the values of a measurement; NaN is missing.</summary>
    public static List<double> Find(string name, IEnumerable<double> values)
    {
        var known = values.Where(double.IsFinite).ToList();
        var ordinary = known.FindAll(value => !MissingValue.IsUsualNumber(value));
        if (known.Count < MinValues || ordinary.Count == 0)
            return [];

        var min = ordinary.Min();
        var max = ordinary.Max();
        var far = known.Distinct().Where(value => MissingValue.IsUsualNumber(value, min, max));
        return [.. FindImpossible(name, known).Union(far.Order())];
    }

    /// <summary>Lists the values that the name of a measurement and its other values rule out, such as 0 or -1 for a size.</summary>
    public static List<double> FindImpossible(string name, IEnumerable<double> values)
    {
        var known = values.Where(double.IsFinite).ToList();
        var distinct = known.Distinct().Order().ToList();
        if (!IsPositiveQuantity(name) || distinct.Count <= Neighbours)
            return [];

        // Standardised values have many negative ones.
        List<double> found = distinct is [< 0 and var only, >= 0, ..] ? [only] : [];
        var lowest = distinct[found.Count..];

        // Among children, an age of 0 is only one step below the next. So is a rare size that was rounded down.
        var step = (lowest[Math.Min(Neighbours, lowest.Count - 1)] - lowest[1]) / (Neighbours - 1);
        var areAdults = 10 * known.Count(value => value is > 0 and < AdultAge) < known.Count(value => value > 0);
        var areMany = known.Count(value => value == 0) > MinZeroShare * known.Count;
        if (lowest[0] == 0 && (lowest[1] >= MinContrast * step || (IsAge(name) ? areAdults : areMany)))
            found.Add(0);

        // A true largest value is rare, or near the next.
        var largest = distinct[^1];
        var isApart = MinContrast * (largest - distinct[^2]) > distinct[^2] - lowest[0];
        if (MissingValue.IsUsualNumber(largest) && isApart && known.Count(largest.Equals) >= MinRepeats)
            found.Add(largest);
        return found;
    }

    /// <summary>Gets whether a model's variable cannot be 0, which a single new patient's value does not show.</summary>
    public static bool IsZeroImpossible(Variable variable) =>
        IsPositiveQuantity(variable.Name) && variable.Typical > (IsAge(variable.Name) ? MinContrast * variable.Spread : variable.Spread);

    /// <summary>Gets whether far more times are 0 than any of the next shortest, so that 0 is no rounded time.</summary>
    public static bool AreZeroTimesUnknown(IEnumerable<double> times)
    {
        var counts = times.Where(time => time >= 0).CountBy(time => time).OrderBy(same => same.Key).ToList();
        if (counts.Count <= Neighbours || counts[0].Key != 0)
            return false;

        var zeros = counts[0].Value;
        var usual = counts.Skip(1).Take(Neighbours).Average(same => same.Value);
        return zeros >= MinContrast * usual && zeros >= MinZeroShare * counts.Sum(same => same.Value);
    }

    /// <summary>Gets whether zeros hide the times in a later column, as 0 days to death hide the follow-up of the living.</summary>
    /// <param name="rows">Each patient's numbers, of which the first known one counts.</param>
    public static bool DoZerosHideTimes(IEnumerable<IEnumerable<double>> rows) =>
        rows.Count(row => row.FirstOrDefault(double.IsFinite, double.NaN) == 0 && row.Any(time => time > 0)) >= MinRepeats;

    private static bool IsAge(string name) => Age().IsMatch(ColumnName.ToWords(name));

    private static bool IsPositiveQuantity(string name)
    {
        var words = ColumnName.ToWords(name);
        return (IsAge(name) || PositiveQuantity().IsMatch(words)) && !MayBeAbsent().IsMatch(words);
    }

    // Also in German, French, Spanish, Portuguese, Italian and Dutch.
    [GeneratedRegex(@"\b([a\u00e2]ge|alter|edad|idade|et\u00e0|leeftijd)\b")]
    private static partial Regex Age();

    [GeneratedRegex(@"\b(size|diameter|thickness|breslow|weight|height|bmi|systolic|diastolic|trestbps|chol(esterol)?|hb|hgb"
        + @"|ha?emoglobin|creatinine?|albumin|glucose|ldh|platelets?|leu[ck]ocytes|wbc|sodium|calcium)\b|tumou?r ?size"
        + @"|gr(\u00f6|oe)(\u00df|ss)e\b|\b(durchmesser|gewicht|taille|poids|tama(\u00f1|nh)o|peso|dimension[ei]|grootte)\b")]
    private static partial Regex PositiveQuantity();

    [GeneratedRegex(@"\b(nodes?|nodal|ln|metasta\w*|residual|situ|dcis|invasi\w*|margin|necro\w*|loss|gain|change|post\w*|after|yp\w*"
        + @"|score|group|scaled|norm\w*|z|log)\b")]
    private static partial Regex MayBeAbsent();
}
