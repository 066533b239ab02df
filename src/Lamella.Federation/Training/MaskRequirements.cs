namespace Lamella.Federation;

/// <summary>
/// Lists what masks, perturbation, cross-validation and noise need of a protocol. Readers of files and of the ledger both apply it.
/// </summary>
internal static class MaskRequirements
{
    /// <summary>Maximum number of fits in one vector: each further one averages the noise away.</summary>
    public const int MaxFits = 51;

    internal const double MaxDeadlineHours = 1e5;

    private const int MaxChoosingFolds = 10;

    private const string WithoutAnalyses = "or set 'analyses=~'";

    private const string WithoutMasks = "or remove secureAggregation";

    /// <summary>Gets the settings of a study that contradict each other.</summary>
    public static IEnumerable<MaskConflict> FindConflicts(StudyProtocol study) => study.EachModel()
        .SelectMany(model => model.Plan.Recipe.ListRequirements(study.Strategies.Length))
        .Where(row => row.Applies).Select(row => row.Conflict).Distinct();

    internal static (bool Applies, MaskConflict Conflict)[] OfVersion(StudyProtocol p) => p.Analyses?.Version is not { } version ? [] :
    [
        (version != AnalysesSpec.NewestVersion,
            new("analyses.version", $"Version {version} is unknown.", $"{AnalysesSpec.NewestVersion}, or no version")),
        (p.SecureAggregation is null,
            new("analyses.version", "The totals of this version need masks.", "with secureAggregation; or set 'analyses.version=~'")),
    ];

    internal static IEnumerable<(bool Applies, MaskConflict Conflict)> OfTestSet(StudyProtocol p)
    {
        if (p.Split is not CrossValidation { OutsideTestSet: { } outside } split)
            yield break;

        const string Key = "split.outsideTestSet", WithoutKey = $"or set '{Key}=~'";
        yield return (!split.ReadsMarks, new(Key, "The study has no test set.", $"with testSet: true; {WithoutKey}"));
        yield return (outside.Distinct().Count() < outside.Length, new(Key, "A site is given twice.", "each site once"));
        var external = p.Sites.Where(site => site.Role == SiteRole.External).Select(site => site.Id);
        foreach (var site in outside.Except(external))
            yield return (true, new(Key, $"'{site}' is not an external site of this study.", $"sites with role: external; {WithoutKey}"));
    }

    internal static (bool Applies, MaskConflict Conflict)[] OfMasks(StudyProtocol p) => p.SecureAggregation is not { } masks ? [] :
    [
        (masks is not { DeadlineHours: > 0 and <= MaxDeadlineHours, Attempts: > 0 },
            new("secureAggregation", "Its limits are invalid.", "positive limits")),
        (masks.CommonCode < RareCodes.MinCommon, new("secureAggregation.commonCode",
            "The sums over so few patients of one hospital reveal too much.", $"{RareCodes.MinCommon} or more")),
        (p.MainSites.Length > FixedPoint.MaxSites, DescribeSiteRange(p)),
    ];

    internal static (bool Applies, MaskConflict Conflict)[] OfMaskedTraining(StudyProtocol p) => p.SecureAggregation is null ? [] :
    [
        (p.Aggregation is not null || p.NormFactor is not null, new(p.Aggregation is null ? "normFactor" : "aggregation",
            "It needs each hospital's update, which masks hide.", $"the weighted mean; {WithoutMasks}")),
        (p.Late is not null, new("late", "The masks of a round cancel only in that round.", $"without late; {WithoutMasks}")),
        (p.Plan.Methods.Any(m => m.TrainsInTurn),
            new("strategies", "A round of cyclic has one update.", $"another strategy; {WithoutMasks}")),
        (p.Training.UpdatePrecision == UpdatePrecision.Bfloat16,
            new("training.updatePrecision", "Masked updates are exact integers.", $"float32; {WithoutMasks}")),
        (p.Start is not null && !p.IsEvaluation && (p.Privacy is not null || p.Plan.HasRegression),
            new("start", "Masked regressions and models with noise begin at fixed weights.", $"without start; {WithoutMasks}")),
        (p.Plan.PerturbsGradients && p.Task is SurvivalTask { Loss: CoxLoss.BatchMean },
            new("task.loss", "Secret weights need another loss.", "breslow or exponential; or secureAggregation: {perturbation: off}")),
        (p.Plan.PerturbsGradients && p.Inputs.Standardise == Standardisation.None && HasNumbers(p),
            new("inputs.standardise", "Masks bring perturbation, whose noise needs numbers on a common scale.",
                "declared, site or federated")),
    ];

    internal static (bool Applies, MaskConflict Conflict)[] OfFolds(StudyProtocol p) => p.Split is not CrossValidation folds
        ? [(p.Plan.Methods.Any(m => m.ChoosesRidge) && !p.IsEvaluation,
            new("split", "The penalties are chosen in folds.", "split: {kind: cross-validation}; or strategies without chooseRidge"))]
        : [
        (p.SecureAggregation is not { Blur: true }, new("split", "The exact gradients of all folds together reveal patients.",
            $"cross-validation with secureAggregation and its perturbation; or {SingleSplit(p)}")),
        (folds.ValidationShare is not null || (p.Plan.HasRegression && p.Training.EarlyStopping is not null), new("split",
            "A cross-validation sets no patients aside.", "without validationShare, and regressions without earlyStopping")),
        (p.Plan.Methods.Any(m => m.Spec is not (LbfgsSpec or FedAvgSpec or FedProxSpec)) || !p.Training.KeepLocal.IsEmpty
            || p.Start is not null || p.Plan.Methods.DistinctBy(m => (m.IsRegression, m.RidgeChoice?.FitCount)).Count() > 1, new("split",
            "This kind of split needs a model that trains with lbfgs alone, or with fedavg or fedprox, and without start or keepLocal.",
            $"{SingleSplit(p)}, without chooseRidge")),
        (p.Plan.Methods.Any(m => m.ChoosesRidge) && folds.Folds is < RidgeChoice.MinFolds or > MaxChoosingFolds, new("split.folds",
            "Each fold chooses its penalties on the others, with several fits.", $"{RidgeChoice.MinFolds} to {MaxChoosingFolds} folds")),
        (p.Tune is not null || p.Inputs.IsHarmonised, new("split", "Settings and scales would be chosen on tested patients.",
            "without tune and harmonised inputs; or split: {kind: folds, folds: 5}")),
        (p.Baselines.LeftOut is true && p.MainSites.Length < SecureAggregationSpec.UsualMinSites,
            new("baselines.leftOut", "Without one of two hospitals there is no masked sum.", "three training sites or more")),
        (folds.Folds < 2, new("split.folds", "Only a study with differential privacy can test its patients without folds.", "2 or more")),
        ((long)folds.Folds * p.Seeds.Length >= MaxFits,
            new("split", "Each further fit averages the noise away.", $"seeds times folds of at most {MaxFits - 1}")),
    ];

    internal static (bool Applies, MaskConflict Conflict)[] OfAnalyses(StudyProtocol p) =>
    [
        (p.Model.Members is not null && (!p.IsEvaluation || p.Model.Members is < 1 or >= MaxFits), new("model.members",
            "The mean of several heads can be tested, but not trained further.", "in a study that 'study evaluate' writes")),
        (p.Task is SurvivalTask survival && survival.Loss == CoxLoss.Exponential != survival.TypicalTime > 0, new("task.loss",
            "The exponential loss needs the size of the times.", "a time with a typical value above 0 in the dictionary; or breslow")),
        .. p.Analyses is not { } analyses ? [] : ((bool, MaskConflict)[])
        [
            (p.SecureAggregation is null && p.Task is not (BinaryTask or SurvivalTask), new("analyses",
                "Without masks they need two classes or survival.", "with secureAggregation; " + WithoutAnalyses)),
            (p.Split is FoldSplit || p.Tune is not null || !p.Training.KeepLocal.IsEmpty, new("analyses",
                "The totals are about the model of one run.", "without split: folds, tune and keepLocal; " + WithoutAnalyses)),
            (analyses.Thresholds is { } cuts
                && (p.Task is not BinaryTask || cuts.Length > AnalysesSpec.MaxThresholds || cuts.Any(cut => cut is not (> 0 and < 1))),
                new("analyses.thresholds", "They are probabilities of the positive class.",
                    $"at most {AnalysesSpec.MaxThresholds} between 0 and 1, in a binary task")),
            (p.Task is RegressionTask or SurvivalTask && !TallyPlan.HasScale(p), new("analyses",
                "The noise needs the size of the outcome's numbers.", "an outcome or time with typical and spread in the dictionary")),
            .. AnalysesRequirements.Of(p, analyses),
        ],
    ];

    internal static MaskConflict DescribeSiteRange(StudyProtocol p) =>
        new("secureAggregation", "Masks hide a hospital among others.", $"2 to {FixedPoint.MaxSites} training sites; {WithoutMasks}");

    /// <summary>Names the split that can replace folds. It keeps a table's own test set.</summary>
    internal static string SingleSplit(StudyProtocol p) =>
        p.Split.ReadsMarks ? "split: {kind: column}" : "split: {kind: seeded, testShare: 0.3}";

    internal static bool HasNumbers(StudyProtocol p) => !CovariateLayout.Numbers(p).IsEmpty;
}

/// <summary>A setting that contradicts another.</summary>
/// <param name="Key">Its path in the protocol.</param>
/// <param name="Allowed">What would be valid.</param>
internal sealed record MaskConflict(string Key, string Fault, string Allowed);
