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

    /// <summary>Gets the settings of a study that contradict each other.</summary>
    public static IEnumerable<MaskConflict> FindConflicts(StudyProtocol study) => study.EachModel()
        .SelectMany(model => model.Plan.Recipe.ListRequirements(study.Strategies.Length))
        .Concat(AveragedRegression.ListRequirements(study))
        .Where(row => row.Applies).Select(row => row.Conflict).Distinct();

    internal static IEnumerable<(bool Applies, MaskConflict Conflict)> OfTestSet(StudyProtocol p)
    {
        if (p.Split is not CrossValidation { OutsideTestSet: { } outside } split)
            yield break;

        const string Key = "split.outsideTestSet", WithoutKey = $"or set '{Key}=~'";
        yield return (split.TestSet is not true, new(Key, "The study has no test set.", $"with testSet: true; {WithoutKey}"));
        yield return (outside.Distinct().Count() < outside.Length, new(Key, "A site is given twice.", "each site once"));
        var external = p.Sites.Where(site => site.Role == SiteRole.External).Select(site => site.Id);
        foreach (var site in outside.Except(external))
            yield return (true, new(Key, $"'{site}' is not an external site of this study.", $"sites with role: external; {WithoutKey}"));
    }

    internal static (bool Applies, MaskConflict Conflict)[] OfMasks(StudyProtocol p) =>
    [
        (p.SecureAggregation is not { DeadlineHours: > 0 and <= MaxDeadlineHours, Attempts: > 0 },
            new("secureAggregation", "Its limits are invalid.", "positive limits")),
        (p.SecureAggregation?.CommonCode < RareCodes.MinCommon, new("secureAggregation.commonCode",
            "The sums over so few patients of one hospital reveal too much.", $"{RareCodes.MinCommon} or more")),
        (p.MainSites.Length > FixedPoint.MaxSites,
            new("sites", "The masks cannot sum so many.", $"at most {FixedPoint.MaxSites} training sites")),
        (p.Analyses?.Version is not (>= AnalysesSpec.OldestVersion and <= AnalysesSpec.NewestVersion),
            new("analyses.version", $"Version {p.Analyses?.Version} is unknown.", $"{AnalysesSpec.NewestVersion}")),
    ];

    internal static (bool Applies, MaskConflict Conflict)[] OfMaskedTraining(StudyProtocol p) =>
    [
        (p.Start is not null && !p.IsEvaluation && (p.Privacy is not null || p.Plan.HasRegression),
            new("start", "Masked regressions and models with noise begin at fixed weights.", "without start")),
        (p.Plan.PerturbsGradients && p.Task is SurvivalTask { Loss: CoxLoss.BatchMean },
            new("task.loss", "Secret weights need another loss.", "breslow or exponential; or secureAggregation: {perturbation: off}")),
        (p.Plan.PerturbsGradients && p.Inputs.Standardise == Standardisation.None && HasNumbers(p),
            new("inputs.standardise", "The noise on a regression's gradients needs numbers on a common scale.",
                "'typical' and 'spread' for each clinical number in the dictionary, with standardise: declared; or standardise: site")),
    ];

    internal static (bool Applies, MaskConflict Conflict)[] OfFolds(StudyProtocol p) => p.Split is not CrossValidation folds
        ? [(p.Plan.Methods.Any(m => m.ChoosesRidge) && !p.IsEvaluation,
            new("split", "The penalties are chosen in folds.", "split: {kind: cross-validation}; or strategies without chooseRidge"))]
        : [
        (p.SecureAggregation is not { Blur: true }, new("split", "The exact gradients of all folds together reveal patients.",
            $"cross-validation with secureAggregation.perturbation=on; or {SingleSplit(p)}")),
        (folds.ValidationShare is not null || (p.Plan.HasRegression && p.Training.EarlyStopping is not null), new("split",
            "A cross-validation sets no patients aside.", "without validationShare, and regressions without earlyStopping")),
        (p.Plan.Methods.Any(m => m.Spec is not (LbfgsSpec or FedAvgSpec or FedProxSpec or ScaffoldSpec))
            || p.Start is not null || p.Plan.Methods.DistinctBy(m => (m.IsRegression, m.RidgeChoice?.FitCount)).Count() > 1, new("split",
            "This kind of split needs a model that trains with lbfgs alone, or with fedavg, fedprox or scaffold, and without start.",
            $"{SingleSplit(p)}, without chooseRidge")),
        (p.Plan.Methods.Any(m => m.ChoosesRidge) && folds.Folds is < RidgeChoice.MinFolds or > MaxChoosingFolds, new("split.folds",
            "Each fold chooses its penalties on the others, with several fits.", $"{RidgeChoice.MinFolds} to {MaxChoosingFolds} folds")),
        (folds.TestShare is not null, new("split.testShare", "Only a study with differential privacy draws a test set beside its folds.",
            "without it")),
        (folds.Folds < 2, new("split.folds", "Only a study with differential privacy can test its patients without folds.", "2 or more")),
        ((long)folds.Folds * p.Seeds.Length >= MaxFits,
            new("split", "Each further fit averages the noise away.", $"seeds times folds of at most {MaxFits - 1}")),
    ];

    internal static (bool Applies, MaskConflict Conflict)[] OfAnalyses(StudyProtocol p) =>
    [
        (p.Model.Members is not null && (!p.IsEvaluation || p.Model.Members is < 1 or >= MaxFits), new("model.members",
            "The mean of several heads can be tested, but not trained further.", "in a study that 'study evaluate' writes")),
        (p.Task is SurvivalTask survival && survival.Loss == CoxLoss.Exponential != survival.TypicalTime > 0, new("task.loss",
            "The exponential loss, which is the default, needs the size of the times.",
            "a time with a typical value above 0 in the dictionary; or loss: breslow")),
        (p.Analyses?.Thresholds is { } cuts
            && (p.Task is not BinaryTask || cuts.Length > AnalysesSpec.MaxThresholds || cuts.Any(cut => cut is not (> 0 and < 1))),
            new("analyses.thresholds", "They are probabilities of the positive class.",
                $"at most {AnalysesSpec.MaxThresholds} between 0 and 1, in a binary task")),
        (p.Task is RegressionTask or SurvivalTask && !TallyPlan.HasScale(p), new("dictionary",
            $"The noise on the report's totals needs the size of '{TallyPlan.ScaleOf(p).Name}'.",
            "that variable with 'typical' and 'spread' from general knowledge, such as {typical: 1000, spread: 800} for days")),
        .. AnalysesRequirements.Of(p, p.Analyses!),
    ];

    /// <summary>Names the split that can replace folds. It keeps a table's own test set.</summary>
    internal static string SingleSplit(StudyProtocol p) =>
        p.Split.ReadsMarks ? "split: {kind: column}" : "split: {kind: seeded, testShare: 0.3}";

    internal static bool HasNumbers(StudyProtocol p) => !CovariateLayout.Numbers(p).IsEmpty;
}

/// <summary>A setting that contradicts another.</summary>
/// <param name="Key">Its path in the protocol.</param>
/// <param name="Allowed">What would be valid.</param>
internal sealed record MaskConflict(string Key, string Fault, string Allowed);
