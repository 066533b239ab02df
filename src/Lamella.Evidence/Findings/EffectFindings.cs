using System.Text.Json.Serialization;
using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>The ratios, subgroups and survival curves of a group of patients.</summary>
internal sealed record EffectFindings
{
    public required PatientGroup Group { get; init; }

    public required int Hospitals { get; init; }

    /// <summary>Gets "odds ratio" or "hazard ratio".</summary>
    public required string RatioName { get; init; }

    /// <summary>Gets the score that the ratios of subgroups are about.</summary>
    public string ScoreName { get; init; } = "model\u2019s score";

    /// <summary>Gets whether the first term of <see cref="Alone"/> and <see cref="Adjusted"/> is the slide score.</summary>
    public bool HasSlideScore { get; init; }

    /// <summary>Gets whether the slide score in <see cref="Adjusted"/> is adjusted for all clinical predictors instead.</summary>
    public bool IsSlideScoreFullyAdjusted { get; init; }

    /// <summary>Gets the factor on the variance of what depends on the score.</summary>
    public required double VarianceFactor { get; init; }

    /// <summary>Gets the reasons for which a ratio or a subgroup's figure is null.</summary>
    public string WhyWithheld { get; init; } = "";

    /// <summary>Gets the terms of the regressions with one variable each.</summary>
    public ImmutableArray<Effect> Alone { get; init; } = [];

    /// <summary>Gets the same terms in the regression with all of them; empty without one.</summary>
    public ImmutableArray<Effect> Adjusted { get; init; } = [];

    /// <summary>Gets each risk group but the lowest, against that.</summary>
    public ImmutableArray<Effect> RiskGroups { get; init; } = [];

    public ImmutableArray<SubgroupEffect> Subgroups { get; init; } = [];

    /// <summary>Gets the curve of each risk group, from the lowest risk; empty in other tasks.</summary>
    public ImmutableArray<RiskCurve> Curves { get; init; } = [];

    /// <summary>Gets the scores at which further risk groups begin; null in other tasks, or if these patients were cut again.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<double>? RiskCuts { get; init; }

    /// <summary>Gets the risk groups that are too small for a curve. Their patients count in the nearest group.</summary>
    public ImmutableArray<SmallRiskGroup> SmallGroups { get; init; } = [];

    /// <summary>Gets the tests of proportional hazards; empty unless the patients are on one computer.</summary>
    public ImmutableArray<HazardTest> HazardTests { get; init; } = [];

    /// <summary>Gets the AUC at each of the protocol's times that has enough patients; empty unless they are on one computer.</summary>
    public ImmutableArray<AucAtTime> AucByTime { get; init; } = [];

    /// <summary>Gets why the curves have only their first point; null unless they are withheld.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CurvesAbsence { get; init; }

    /// <summary>Gets the fewest patients at risk with whom a curve goes on, or whom a step joins.</summary>
    public int MinAtRisk { get; init; } = Tally.MinGroup;

    /// <summary>Gets the test of the risk groups; null if it would be mostly noise.</summary>
    public LogRankTest? LogRank { get; init; }

    /// <summary>Gets whether the sizes of regressions and subgroups have no noise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsExact { get; init; }

    /// <summary>Gets whether the survival curves follow from exact counts too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasExactCurves { get; init; }

    /// <summary>Gets whether they have a step at each event, so that they are known between their points too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasEveryEvent { get; init; }

    /// <summary>Gets the predicted beside the observed survival of the risk groups; null without exact curves.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SurvivalCalibration? Calibration { get; init; }
}

/// <summary>The shares of the risk groups without the event at one time, from the lowest risk.</summary>
internal sealed record SurvivalCalibration(double Time, ImmutableArray<CalibrationGroup> Groups);

/// <summary>The odds or hazard ratio of a term, with Wald's 95 % interval and test.</summary>
/// <param name="Unit">The step that it is about, such as "per 10 years".</param>
/// <param name="LogRatio">The coefficient; null if it is withheld.</param>
/// <param name="Size">The patients of its regression; null if they are too few to be counted.</param>
internal sealed record Effect(string Name, string Unit, double? LogRatio, double? StandardError, GroupSize? Size)
{
    public double? Ratio => GetRatio()?.Value;

    public double? Low => GetRatio()?.Interval.Low;

    public double? High => GetRatio()?.Interval.High;

    /// <summary>Gets the two-sided p value.</summary>
    public double? P
    {
        get
        {
            var z = LogRatio / StandardError;
            return z is null ? null : 2 * Normal.CDF(0, 1, -Math.Abs(z.Value));
        }
    }

    /// <summary>Gets the ratio with the interval <c>exp(LogRatio +- z StandardError)</c>.</summary>
    public OddsRatio? GetRatio(double z = Interval.Z95)
    {
        if (LogRatio is not { } log)
            return null;

        var margin = z * StandardError!.Value;
        return new OddsRatio(Math.Exp(log), new Interval(Math.Exp(log - margin), Math.Exp(log + margin)));
    }
}

/// <summary>Patients and their events.</summary>
/// <param name="Events">Null beside exact totals, where their number could set a few patients apart.</param>
internal sealed record GroupSize(int Patients, int? Events);

/// <summary>The results of a subgroup.</summary>
/// <param name="Figure">The task's first metric within hospitals, with its 95 % interval; null if it is withheld.</param>
internal sealed record SubgroupEffect(string Variable, string Label, Effect Score, MeanInterval? Figure);

/// <summary>The survival of a group by predicted risk.</summary>
internal sealed record RiskCurve(string Name, GroupSize Size, IReadOnlyList<SurvivalPoint> Points)
{
    /// <summary>Gets its place among all risk groups, from 0 for the lowest.</summary>
    public int Place { get; init; }

    /// <summary>Gets the median survival; null if the curve ends above one half.</summary>
    public double? Median => SurvivalSummary.FindMedian([this]);

    /// <summary>Gets the time at which it ends. A curve that has reached 0 stays there.</summary>
    internal double KnownUntil => Points[^1] is { Survival: > 0 } last ? last.Time : double.MaxValue;
}

/// <param name="Patients">Null between hospitals, where they are fewer than about ten.</param>
internal sealed record SmallRiskGroup(string Name, int? Patients);

/// <summary>The test of Grambsch and Therneau that a hazard ratio is the same at all times.</summary>
/// <param name="Term">The model's score, a term of the table of ratios, or all of these terms.</param>
internal sealed record HazardTest(string Term, double ChiSquared, int DegreesOfFreedom, double P);

/// <summary>How well the score tells the patients who have the event by a time from those who are still without it.</summary>
/// <param name="Auc">The cumulative/dynamic AUC with its 95 % interval.</param>
internal sealed record AucAtTime(double Time, MeanInterval Auc);

/// <summary>The log-rank test, stratified by hospital.</summary>
internal sealed record LogRankTest(double ChiSquared, int DegreesOfFreedom, double P);
