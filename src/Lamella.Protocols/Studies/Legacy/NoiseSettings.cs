namespace Lamella.Protocols;

/// <summary>Writes out what <c>privacy</c> implies in a protocol without <c>analyses.version</c>.</summary>
internal static class NoiseSettings
{
    /// <summary>The share of the patients who are tested, where noise replaces folds by one split.</summary>
    public const double TestShare = 0.3;

    /// <summary>The cuts of a survival study, as multiples of the typical time.</summary>
    private static readonly double[] UsualCuts = [0.3, 0.6, 0.9, 1.5, 2.4];

    /// <summary>Gets the protocol with masks, one seed, one split, fixed steps and no model without noise.</summary>
    public static StudyProtocol Apply(StudyProtocol study, PrivacySpec privacy, DocumentNode root) => study with
    {
        Privacy = privacy with
        {
            SharedBy = root["privacy"]!["sharedBy"] is null ? study.Strategies.Length : privacy.SharedBy,
            Cuts = privacy.Cuts ?? GetUsualCuts(study),
        },
        SecureAggregation = (study.SecureAggregation ?? new()) with { Blur = false },
        Seeds = [study.Seeds[0]],
        Split = ChooseSplit(study.Split),
        Inputs = study.Inputs with { SmallestGroup = null },
        Training = WithSteps(study.Training),
        Strategies = [.. study.Strategies.Select(s => (s is LbfgsSpec fit ? WithFixedRidge(fit) : s) with { Rounds = null })],
        Task = study.Task is SurvivalTask { Loss: CoxLoss.Exponential } task
            ? task with { Loss = CoxLoss.Breslow, TypicalTime = null } : study.Task,
        Analyses = study is { Analyses: { } analyses, Task: BinaryTask } ? new AnalysesSpec { Thresholds = analyses.Thresholds } : null,
        Models = study.Models?.Select(m => m with { Training = WithSteps(m.Training) }).ToImmutableArray(),
        Primary = study.ChoosesPrimary() ? study.ChoosePrimary(_ => null) : study.Primary,
        Baselines = study.Baselines with { Local = false, Ensemble = false, FineTuned = null },
        Reporting = study.Reporting with { Verdict = null },
    };

    private static SplitSpec ChooseSplit(SplitSpec asked)
    {
        if (asked.ReadsMarks)
            return new ColumnSplit();
        if (asked is SeededSplit)
            return asked with { ValidationShare = null };
        return new SeededSplit(TestShare);
    }

    private static ImmutableArray<double>? GetUsualCuts(StudyProtocol study) =>
        study.Task is SurvivalTask task && study.Dictionary.First(v => v.Name == task.Time).Typical is { } typical
            ? [.. UsualCuts.Select(share => Math.Round(share * typical, 6))] : null;

    private static TrainingSpec WithSteps(TrainingSpec training) => training with { Rounds = PrivacySpec.Steps, EarlyStopping = null };

    private static LbfgsSpec WithFixedRidge(LbfgsSpec fit) => fit with { ChooseRidge = null, BlendRidge = null, Tolerance = null };
}
