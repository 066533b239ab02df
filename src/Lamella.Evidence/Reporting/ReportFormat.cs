namespace Lamella.Evidence;

/// <summary>Formats numbers and names for readers.</summary>
internal static class ReportFormat
{
    /// <summary>Stands for a value that is absent.</summary>
    public const string Dash = "\u2013";

    /// <summary>The level of an interval that states none.</summary>
    public const double UsualLevel = 0.95;

    private const string Minus = "\u2212";

    /// <summary>Formats a value with three decimals; a dash if it is null.</summary>
    public static string Value(double? value)
    {
        if (value is null)
            return Dash;

        var sign = Math.Round(value.Value, 3) < 0 ? Minus : "";
        return $"{sign}{Math.Abs(value.Value):0.000}";
    }

    /// <summary>Formats a difference with three decimals and a sign.</summary>
    public static string Difference(double? value) => Math.Round(value ?? 0, 3) > 0 ? $"+{Value(value)}" : Value(value);

    /// <summary>Formats a range as "low to high"; a dash if an end is null.</summary>
    public static string Range(double? low, double? high, bool signed = false)
    {
        if (low is null || high is null)
            return Dash;
        return signed ? $"{Difference(low)} to {Difference(high)}" : $"{Value(low)} to {Value(high)}";
    }

    /// <summary>Formats the level of an interval, such as "97.5 %".</summary>
    public static string Level(double? level) => $"{100 * (level ?? UsualLevel):0.#} %";

    public static string ValueWithInterval(ReportedFigure figure)
    {
        if (figure.Low is null)
            return Value(figure.Value);
        return $"{Value(figure.Value)} ({Level(figure.Level)} interval {Range(figure.Low, figure.High)})";
    }

    public static string DifferenceWithInterval(ArmDifference difference)
    {
        if (difference.Low is null)
            return Difference(difference.Value);
        var range = Range(difference.Low, difference.High, signed: true);
        return $"{Difference(difference.Value)} ({Level(difference.Level)} interval {range})";
    }

    /// <summary>Formats an interval for a table of 95 % intervals. Only a model that was chosen by its result has another level.</summary>
    public static string RangeInTable(double? low, double? high, double? level, bool signed = false) =>
        level is null or UsualLevel ? Range(low, high, signed) : $"{Range(low, high, signed)}, {Level(level)}";

    /// <summary>Formats a value and the one that it is compared with, so that they differ by the printed difference.</summary>
    public static string Contrast(double value, double difference) =>
        $"{Value(value)} against {Value(Math.Round(value, 3) - Math.Round(difference, 3))}";

    /// <summary>Formats a time of follow-up; a short one has a decimal.</summary>
    public static string Time(double time) => time.ToString(time < 10 ? "0.0" : "#,0");

    /// <summary>Formats an estimate with its 95 % interval.</summary>
    public static string WithInterval(MeanInterval estimate, Func<double?, string> format) =>
        $"{format(estimate.Mean)} (95 % interval {format(estimate.Low)} to {format(estimate.High)})";

    public static string Quote(string name) => $"\u201C{name}\u201D";

    public static string RatioName(TaskSpec task) => task is SurvivalTask ? "hazard ratio" : "odds ratio";

    /// <summary>Formats a p-value as journals print it.</summary>
    public static string P(double p) => p < 0.001 ? "p < 0.001" : $"p = {p:0.000}";

    /// <summary>Formats an odds or hazard ratio with its interval.</summary>
    public static string Ratio(OddsRatio ratio) => $"{Ratio(ratio.Value)} ({Ratio(ratio.Interval.Low)} to {Ratio(ratio.Interval.High)})";

    public static string Ratio(double ratio) => ratio switch
    {
        < 0.1 => $"{ratio:0.000}",
        < 10 => $"{ratio:0.00}",
        _ => $"{ratio:#,0}",
    };

    /// <summary>Joins names as a sentence does: "a, b and c".</summary>
    public static string List(IReadOnlyList<string> names) => names.Count < 2 ? string.Concat(names)
        : $"{string.Join(", ", names.SkipLast(1))} and {names[^1]}";

    public static string Capital(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>Formats a count with its noun: "1 seed", "3 seeds".</summary>
    public static string Count(int n, string one, string? many = null) => n == 1 ? $"1 {one}" : $"{n:#,0} {many ?? one + "s"}";

    /// <summary>Gets a metric's display name.</summary>
    public static string Metric(string name) => name switch
    {
        MetricNames.Auc => "AUC",
        MetricNames.CIndex => "C-index",
        MetricNames.R2 => "R\u00B2",
        MetricNames.Accuracy => "Accuracy",
        MetricNames.BalancedAccuracy => "Balanced accuracy",
        MetricNames.Sensitivity => "Sensitivity",
        MetricNames.Specificity => "Specificity",
        MetricNames.Brier => "Brier score",
        MetricNames.LogLoss => "Log loss",
        MetricNames.CalibrationError => "Calibration error",
        MetricNames.Mae => "Mean absolute error",
        _ => name,
    };

    /// <summary>Gets the value of a primary metric that guessing achieves.</summary>
    public static double Chance(string metric) => metric == MetricNames.R2 ? 0 : 0.5;
}
