namespace Lamella.Federation;

/// <summary>The metrics of a task. Arms are compared by the first, for which a higher value is always better.</summary>
internal sealed class MetricSet
{
    private static readonly MetricSet Binary = new(
        new(MetricNames.Auc, p => RocAuc.Prepare(p.Scores, p.Outcome), p => RocAuc.Slopes(p.Scores, p.Outcome)),
        new(MetricNames.Accuracy, Classification.Accuracy),
        new(MetricNames.BalancedAccuracy, Classification.BalancedAccuracy),
        new(MetricNames.Sensitivity, p => Classification.Recall(p, 1)),
        new(MetricNames.Specificity, p => Classification.Recall(p, 0)),
        new(MetricNames.Brier, ProbabilityScores.Brier),
        new(MetricNames.LogLoss, ProbabilityScores.LogLoss),
        new(MetricNames.CalibrationError, ProbabilityScores.CalibrationError));

    private static readonly MetricSet Multiclass = new(
        new(MetricNames.Auc, RocAuc.PrepareMacro, RocAuc.MacroSlopes),
        new(MetricNames.Accuracy, Classification.Accuracy),
        new(MetricNames.BalancedAccuracy, Classification.BalancedAccuracy),
        new(MetricNames.Brier, ProbabilityScores.Brier),
        new(MetricNames.LogLoss, ProbabilityScores.LogLoss));

    private static readonly MetricSet Survival = new(
        new Metric(MetricNames.CIndex, p => ConcordanceIndex.Prepare(p.Time, p.Outcome, p.Scores),
            p => ConcordanceIndex.Slopes(p.Time, p.Outcome, p.Scores)));

    private static readonly MetricSet Regression = new(
        new(MetricNames.R2, RegressionScores.R2, RegressionScores.R2Slopes),
        new(MetricNames.Mae, RegressionScores.MeanAbsoluteError));

    private MetricSet(params ImmutableArray<Metric> metrics) => Metrics = metrics;

    /// <summary>Gets all metrics, the primary one first.</summary>
    public ImmutableArray<Metric> Metrics { get; }

    /// <summary>Gets the metric that compares arms: AUC, C-index or R2.</summary>
    public Metric Primary => Metrics[0];

    public static MetricSet For(TaskSpec task) => task switch
    {
        BinaryTask => Binary,
        MulticlassTask => Multiclass,
        SurvivalTask => Survival,
        RegressionTask => Regression,
    };
}
