using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The curves and tables of a task, from counts by range of score. What the task does not have is empty.</summary>
/// <param name="CountNoise">The standard deviation of the noise on each count.</param>
internal sealed record PredictionCurves(double CountNoise)
{
    /// <summary>Gets why there are neither curves nor tables.</summary>
    public string? Absence { get; init; }

    /// <summary>Gets whether the curves are fitted to noisy sums, beside exact totals.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSmoothed { get; init; }

    /// <summary>Gets the area under the ROC curve, as the study reports it.</summary>
    public double? Auc { get; init; }

    /// <summary>Gets the calibration slope with its 95 % interval; of several classes, the mean of theirs.</summary>
    public MeanInterval? CalibrationSlope { get; init; }

    /// <summary>Gets whether that slope rests on a few groups of patients, and is therefore coarse.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSlopeOfGroups { get; init; }

    /// <summary>Gets what was observed beside what the model expected: for the event, for each class, or for the number.</summary>
    public ImmutableArray<ObservedExpected> ObservedExpected { get; init; } = [];

    /// <summary>Gets the Brier score, with its 95 % interval.</summary>
    public MeanInterval? BrierScore { get; init; }

    /// <summary>Gets the mean predicted probability of the positive class, to be compared with <see cref="Prevalence"/>.</summary>
    public double? MeanProbability { get; init; }

    /// <summary>Gets the curves of the positive class, or of each class against the others.</summary>
    public ImmutableArray<ClassCurves> Classes { get; init; } = [];

    /// <summary>Gets the decision curve: the net benefit against the threshold.</summary>
    public ImmutableArray<PlotPoint> NetBenefit { get; init; } = [];

    /// <summary>Gets the share of positive patients, beside a decision curve.</summary>
    public double? Prevalence { get; init; }

    /// <summary>Gets the rates at each threshold, or of each class against the others.</summary>
    public ImmutableArray<DiagnosticRates> Rates { get; init; } = [];

    /// <summary>Gets the patients by true class, and then by predicted class; null where too few were given that class.</summary>
    public ImmutableArray<ImmutableArray<int?>> Confusion { get; init; } = [];

    /// <summary>Gets the mean measured number against the mean prediction, for groups of patients.</summary>
    public ImmutableArray<PlotPoint> Means { get; init; } = [];

    /// <summary>Gets each patient's measured number against her prediction; null unless the study is local.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<PlotPoint>? Patients { get; init; }
}

/// <summary>The observed share of patients with an outcome, or the observed mean of a number, beside the mean prediction.</summary>
/// <param name="Name">The class; empty for an event in time, and for a number.</param>
/// <param name="Observed">With its 95 % interval.</param>
internal sealed record ObservedExpected(string Name, MeanInterval Observed, double Expected)
{
    /// <summary>Gets the observed over the expected events, with its 95 % interval; null for a number.</summary>
    public MeanInterval? Ratio { get; init; }

    /// <summary>Gets the time by which the events are counted; null unless it is a survival study.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Time { get; init; }

    public static ObservedExpected OfEvents(string name, MeanInterval observed, double expected) => new(name, observed, expected)
    {
        Ratio = expected > 0 ? new MeanInterval(observed.Mean / expected, observed.Low / expected, observed.High / expected) : null,
    };
}

/// <param name="Roc">The sensitivity against 1 - specificity.</param>
internal sealed record ClassCurves(string Name, ImmutableArray<PlotPoint> Roc, ImmutableArray<CalibrationGroup> Calibration);

internal readonly record struct PlotPoint(double X, double Y);

/// <summary>Proportions with 95 % intervals. One is null if too few patients stand behind it.</summary>
/// <param name="Name">The threshold or the class.</param>
internal sealed record DiagnosticRates(string Name)
{
    public MeanInterval? Sensitivity { get; init; }

    public MeanInterval? Specificity { get; init; }

    public MeanInterval? PositivePredictiveValue { get; init; }

    public MeanInterval? NegativePredictiveValue { get; init; }

    /// <summary>Gets the net benefit at a threshold; null for a class.</summary>
    public double? NetBenefit { get; init; }

    /// <summary>Gets the two-by-two table; null unless it was counted exactly.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Calls? Counts { get; init; }
}

/// <summary>Patients by their outcome and by what the model calls them.</summary>
internal readonly record struct Calls(double TrueNegatives, double FalsePositives, double FalseNegatives, double TruePositives);
