namespace Lamella.Federation;

/// <summary>The figures about its patients that a site may be asked for besides weights.</summary>
internal static class SiteMetrics
{
    /// <summary>Mean training loss of a round.</summary>
    public const string TrainingLoss = "training-loss";

    /// <summary>Loss of the base model on validation patients; needed for early stopping.</summary>
    public const string HoldoutLoss = "holdout-loss";

    /// <summary>Count, sum and sum of squares of each numeric covariate; needed for federated standardisation.</summary>
    public const string ColumnSums = "column-sums";

    /// <summary>Metrics of models on the site's own test patients; requested after a run, never needed for training.</summary>
    public const string TestMetrics = "test-metrics";

    /// <summary>Calibration of models on the site's own test patients. No study asks for it, but stored policies name it.</summary>
    public const string TestCalibration = "test-calibration";

    /// <summary>What tissue pathologists saw in the tiles that decide a model's results (<see cref="Federation.TileCounts"/>).</summary>
    public const string TileCounts = "tile-counts";

    /// <summary>The site's part in the masked totals of <see cref="AnalysesSpec"/>, from which every report is written.</summary>
    public const string Analyses = "analyses";

    /// <summary>Consent to counts without noise in these totals, which a hospital without the guarantee sends.</summary>
    internal const string ExactTotals = "exact-totals";

    /// <summary>Says in plain words what a figure is; its name if it is unknown.</summary>
    public static string Describe(string metric) => metric switch
    {
        TrainingLoss => "the model's error on the training patients",
        HoldoutLoss => "the model's error on the validation patients",
        ColumnSums => "sums of the inputs",
        TestMetrics => "how well models predict the test patients",
        TestCalibration => "whether predicted risks match the test patients' outcomes",
        TileCounts => "counts of the tissue that pathologists name",
        Analyses => "totals for the report's figures, curves, adjusted ratios and subgroups",
        ExactTotals => "exact counts in the report's totals, where the smallest cell counts patients of any outcome",
        QuestionCounts.Metric => "noisy counts of patients that answer a question",
        _ => metric,
    };

    /// <summary>Gets the figures that a study requests: those of its rounds, and the metrics of its models.</summary>
    public static ImmutableArray<string> AskedBy(StudyProtocol protocol) =>
        [.. AskedInRounds(protocol).Append(TestMetrics)
            .Concat(protocol.Reporting.TileCategories is null ? [] : [TileCounts])
            .Concat(protocol.Plan.HasExactTotals ? [ExactTotals] : [])
            .Order(StringComparer.Ordinal)];

    /// <summary>Gets the figures that a protocol's rounds request.</summary>
    public static ImmutableArray<string> AskedInRounds(StudyProtocol protocol)
    {
        var asked = ImmutableArray.CreateBuilder<string>();
        asked.Add(Analyses);
        if (protocol.IsEvaluation)
            return asked.ToImmutable();
        if (protocol.NeedsSums)
            asked.Add(ColumnSums);
        if (protocol.Split.ValidationShare is not null || protocol.EachModel().Any(m => m.Training.EarlyStopping is not null))
            asked.Add(HoldoutLoss);
        if (protocol.Plan.Methods.Any(m => m.ReportsLoss))
            asked.Add(TrainingLoss);
        return asked.ToImmutable();
    }

    /// <summary>Gets the figures without which the ledger's rules keep a site out. A new approval also needs the analyses.</summary>
    public static ImmutableArray<string> NeededBy(StudyProtocol protocol) =>
        protocol.IsEvaluation ? [TestMetrics] : [.. AskedInRounds(protocol).Where(m => m is not (TrainingLoss or Analyses))];

    /// <summary>Lists the totals that a hospital's new approval must allow, since the report is written from them.</summary>
    internal static ImmutableArray<string> ListTotals(StudyProtocol protocol, SiteId site) =>
        protocol.Plan.HasGuarantee(site) ? [Analyses] : [Analyses, ExactTotals];

    /// <summary>Lists the figures that an approval can withhold.</summary>
    internal static IEnumerable<string> ListOptional(StudyProtocol protocol) =>
        AskedBy(protocol).Except([Analyses, ExactTotals, .. NeededBy(protocol)]);

    /// <summary>Gets whether the metrics of a policy or an approval let a hospital agree to exact totals.</summary>
    internal static bool AllowExactTotals(ImmutableArray<string> metrics) => metrics.Contains(Analyses) && metrics.Contains(ExactTotals);
}
