using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>
/// Compares a cohort's numbers with the study's typical value and spread, to find another unit or scale. Another unit moves the middle and
/// the upper end by one factor, which another mix of patients rarely does. The limits are explained in docs/reference/tables.md.
/// </summary>
internal static partial class UnitComparison
{
    /// <summary>The smallest factor that is a sign by itself; hospitals differ more in how long they follow their patients.</summary>
    private const double MinFactor = 3, MinTimeFactor = 6;

    /// <summary>The distance in spreads from which a large cohort is on another scale, whatever the factor.</summary>
    private const double MaxDistance = 3;

    /// <summary>A larger factor is no matter of case mix, so the nearest usual one is meant.</summary>
    private const double MinLargeFactor = 20;

    /// <summary>Fewer short times may all be those of early deaths, or of recent patients.</summary>
    private const int MinShortTimes = 20;

    /// <summary>The upper end of a cohort, as a share of its patients and in standard deviations of a normal distribution.</summary>
    private const double UpperShare = 0.9, UpperScore = 1.28;

    /// <summary>Fewer values say nothing about their variation.</summary>
    private const int MinForVariation = 3;

    /// <summary>The coefficient of variation of a normal distribution of which a tenth is negative: 1 / 1.28.</summary>
    private const double MaxOneSidedVariation = 1 / UpperScore;

    /// <summary>A small sample of a skewed variable lacks its extremes, but keeps this share of its coefficient of variation.</summary>
    private const double MinShareOfVariation = 0.4;

    private static readonly double[] TimeFactors = [12, UnitCell.DaysPerMonth, UnitCell.DaysPerYear];

    /// <summary>Factors between usual units that are no power of ten, by a word of the variable's name.</summary>
    private static readonly (string Word, double Factor)[] Named =
    [
        ("weight", 2.2046), ("height", 2.54), ("chol", 38.67), ("ldl", 38.67), ("hdl", 38.67), ("triglyc", 88.57), ("gluc", 18.02),
        ("creat", 88.4), ("bili", 17.1), ("calcium", 4.008), ("globin", 1.611),
    ];

    /// <summary>Gets the doubt about a variable's unit; null if there is none, or if the variable has no typical value.</summary>
    /// <param name="values">The cohort's values; NaN if missing.</param>
    /// <param name="isTime">Whether they are survival times.</param>
    public static DataDoubt? Find(Variable variable, IEnumerable<double> values, bool isTime = false)
    {
        if (variable is not { Type: VariableType.Number, Typical: { } signed, Spread: { } spread })
            return null;
        double[] known = [.. values.Where(double.IsFinite).Select(v => signed < 0 ? -v : v).Order()];
        if (Array.TrueForAll(known, v => v == 0))
            return null;
        var (typical, positive) = (Math.Abs(signed), Array.FindAll(known, v => v > 0));
        var variation = spread / typical;

        // A log-normal distribution with this mean and deviation describes skewed and symmetric measurements alike.
        var sigma = Math.Sqrt(Math.Log(1 + (variation * variation)));
        var median = typical * Math.Exp(-sigma * sigma / 2);
        var hasRatio = typical > 0 && positive.Length > 0 && 10 * known.Count(v => v < 0) <= known.Length
            && (isTime || !IsSideOfCentred(known, variation));
        var isOff = hasRatio && HasFactor(positive, median, sigma, hasZeros: positive.Length < known.Length, isTime);
        var limit = (MaxDistance + (6.0 / known.Length)) * Math.Clamp(variation, 1, 10 / MaxDistance) * spread;
        if (!isOff && (isTime || At([.. known.Select(v => Math.Abs(v - typical)).Order()], 0.5) <= limit))
            return null;

        // Values that are high by a factor which no unit has, and that the study's own patients reach, are a mix of sicker patients.
        (double Factor, bool IsUsual)? found = hasRatio ? Round(variable, At(positive, 0.5) / median, sigma, isTime) : null;
        if (!isTime && found is { Factor: > 1, IsUsual: false } && At(positive, UpperShare) <= typical + (MaxDistance * spread))
            return null;
        return Describe(variable, found);
    }

    /// <summary>
    /// Gets whether a cohort lies on one side of a variable with both signs. A spread above the typical value means either such a
    /// variable, or a skewed one. Another unit keeps the coefficient of variation, so a skewed cohort still varies widely.
    /// </summary>
    /// <param name="variation">The study's spread divided by its typical value.</param>
    private static bool IsSideOfCentred(double[] known, double variation)
    {
        if (variation <= 1 || known.Length < MinForVariation)
            return false;

        var mean = known.Average();
        var deviation = Math.Sqrt(known.Sum(value => (value - mean) * (value - mean)) / (known.Length - 1));
        return deviation < mean * Math.Min(MaxOneSidedVariation, MinShareOfVariation * variation);
    }

    private static bool HasFactor(double[] positive, double median, double sigma, bool hasZeros, bool isTime)
    {
        var (middle, upper) = (Math.Log(At(positive, 0.5) / median), Math.Log(At(positive, UpperShare) / median) - (UpperScore * sigma));
        var least = Math.Log(isTime ? MinTimeFactor : MinFactor);
        var limit = Math.Max(least, sigma * (0.9 + (2.5 / Math.Sqrt(positive.Length))));

        // Where most values are 0, the others alone may make the whole spread.
        return (middle > limit + (hasZeros && !isTime ? sigma * sigma : 0) && upper > limit / 3)
            || (-middle > limit && -upper > (isTime ? limit : 2 * limit / 3) && (!isTime || positive.Length >= MinShortTimes));
    }

    /// <summary>Gets the usual factor between two units that is near an estimate, or else the estimate to one or two digits.</summary>
    private static (double Factor, bool IsUsual) Round(Variable variable, double estimate, double sigma, bool isTime)
    {
        var (size, words) = (Math.Max(estimate, 1 / estimate), ColumnName.ToWords($"{variable.Name} {variable.Meaning}"));
        var usual = (isTime || UnitCell.KindOf(variable.Unit) == "time" || TimeWord().IsMatch(words)
            ? TimeFactors.Append(UnitCell.FindOther(variable.Unit, estimate > 1 ? 7 : 1.0 / 7) is null ? 12 : 7)
            : Named.Where(n => words.Contains(n.Word, StringComparison.Ordinal)).Select(n => n.Factor)
                .Append(Math.Pow(10, Math.Max(1, Math.Round(Math.Log10(size))))))
            .MinBy(factor => Math.Abs(Math.Log(factor / size)));
        var isUsual = Math.Abs(Math.Log(usual / size)) < (size > MinLargeFactor ? 1.2 : Math.Clamp(sigma, 0.45, 1));
        var factor = isUsual ? usual : double.Parse(size.ToString(size < MinFactor ? "E1" : "E0"));
        return (estimate > 1 ? factor : 1 / factor, isUsual);
    }

    private static DataDoubt Describe(Variable variable, (double Factor, bool IsUsual)? found)
    {
        var typical = $"the study's typical {variable.Typical:G6}{(variable.Unit.Length > 0 ? " " + variable.Unit : "")}";

        if (found is not var (factor, isUsual))
            return new DataDoubt(variable.Name, $"The values of '{variable.Name}' are far from {typical}. They may be on another scale, "
                + "or have the other sign.", "convert", "{multiplyBy: FACTOR, add: NUMBER}");
        var size = double.Parse(Math.Max(factor, 1 / factor).ToString("G6"));
        var conversion = factor > 1 ? new UnitConversion { DivideBy = size } : new UnitConversion { MultiplyBy = size };
        var unit = isUsual && UnitCell.FindOther(variable.Unit, factor) is { } other ? other : "another unit";
        return new DataDoubt(variable.Name,
            $"The values of '{variable.Name}' are about {Math.Round(size, size < MinFactor ? 1 : 0)} times too "
                + $"{(factor > 1 ? "large" : "small")} for {typical}. "
                + (isUsual ? $"They are probably in {unit}."
                : "They may be in another unit, unless these patients are unlike the study's."), "convert", conversion.ToYaml())
        {
            Conversion = conversion,
        };
    }

    private static double At(double[] sorted, double share) => sorted[(int)(share * sorted.Length)];

    [GeneratedRegex(@"\b(age|alter|time|duration|days?|weeks?|months?|years?)\b")]
    private static partial Regex TimeWord();
}
