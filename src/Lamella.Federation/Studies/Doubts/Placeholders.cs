using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Finds numbers that stand for an unknown value: 999 far from all others, and 0 where nobody can have it.</summary>
internal static partial class Placeholders
{
    /// <summary>Fewer zeros in a column of times may all be true.</summary>
    public const int MinZeroTimes = 3;

    /// <summary>Fewer values say nothing about what is possible.</summary>
    private const int MinValues = 20;

    /// <summary>True times of 0 are rarer than this share, unless times are rounded coarsely.</summary>
    private const double MinZeroShare = 0.05;

    /// <summary>A 0 stands out if it is so many times as frequent, or as far away, as the lowest other values are.</summary>
    private const int MinContrast = 4;

    /// <summary>The number of different values with which a 0 is compared.</summary>
    private const int Neighbours = 6;

    /// <summary>Lists the placeholders among the values of a measurement; NaN is missing.</summary>
    public static List<double> Find(string name, IEnumerable<double> values)
    {
        var known = values.Where(double.IsFinite).ToList();
        var ordinary = known.FindAll(value => !MissingValue.IsUsualNumber(value));
        if (known.Count < MinValues || ordinary.Count == 0)
            return [];

        var min = ordinary.Min();
        var max = ordinary.Max();
        List<double> found = [.. known.Distinct().Where(value => MissingValue.IsUsualNumber(value, min, max)).Order()];
        if (IsZeroImpossible(name, ordinary))
            found.Insert(0, 0);
        return found;
    }

    /// <summary>Gets whether a measurement has zeros, although its name and its other values rule them out.</summary>
    public static bool IsZeroImpossible(string name, IEnumerable<double> values)
    {
        if (!IsPositiveQuantity(name))
            return false;

        var lowest = values.Where(double.IsFinite).Distinct().Order().Take(Neighbours + 1).ToList();
        if (lowest.Count <= Neighbours || lowest[0] != 0)
            return false;

        // Among children, an age of 0 is only one step below the next. No tumour has a size of 0.
        var step = (lowest[^1] - lowest[1]) / (Neighbours - 1);
        return !IsAge(name) || lowest[1] >= MinContrast * step;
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
        rows.Count(row => row.FirstOrDefault(double.IsFinite, double.NaN) == 0 && row.Any(time => time > 0)) >= MinZeroTimes;

    private static bool IsAge(string name) => ColumnName.ToWords(name).Split(' ').Intersect(["age", "alter"]).Any();

    private static bool IsPositiveQuantity(string name)
    {
        var words = ColumnName.ToWords(name);
        return PositiveQuantity().IsMatch(words) && !MayBeAbsent().IsMatch(words);
    }

    [GeneratedRegex(@"\b(age|alter|size|diameter|thickness|breslow|weight|height|bmi|systolic|diastolic|trestbps|chol(esterol)?|hb|hgb"
        + @"|ha?emoglobin|creatinine?|albumin|glucose|ldh|platelets?|leu[ck]ocytes|wbc|sodium|calcium)\b|tumou?r ?size")]
    private static partial Regex PositiveQuantity();

    [GeneratedRegex(@"\b(nodes?|nodal|ln|metasta\w*|residual|situ|dcis|invasi\w*|margin|necro\w*|loss|gain|change|post\w*|after|yp\w*"
        + @"|score|group|scaled|norm\w*|z|log)\b")]
    private static partial Regex MayBeAbsent();
}
