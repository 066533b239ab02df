namespace Lamella.Protocols;

/// <summary>Writes out what <c>privacy</c> implies in a draft: one <see cref="PrivateRegression"/>, and nothing else that leaves.</summary>
internal static class GuaranteeSettings
{
    private const string ModelName = "regression";

    /// <summary>Gets whether a draft, which may be unfinished, has the hospitals, inputs and scale that the regression needs.</summary>
    public static bool Suits(StudyProtocol draft)
    {
        var hasInputs = draft.Inputs.Bags is not null || !draft.Inputs.Clinical.IsEmpty;
        var hasScale = draft.Task is BinaryTask or MulticlassTask || TallyPlan.HasScale(draft);
        return hasInputs && hasScale && !draft.MainSites.IsEmpty;
    }

    public static StudyProtocol Apply(StudyProtocol study) => study with
    {
        Models = null,
        Primary = null,
        Model = HeadPresets.Create(study.Task is BinaryTask ? "logistic" : "linear"),
        Strategies = [new LbfgsSpec { Name = ModelName }],
        Training = ChooseTraining(study.Training),
        Inputs = ChooseInputs(study.Inputs),
        Task = ChooseTask(study),
        Split = ChooseSplit(study.Split),
        Seeds = [study.Seeds[0]],
        SecureAggregation = study.SecureAggregation! with { Blur = false, CommonCode = null, MergeRareCodes = null },
        Analyses = study.Analyses!.KeepPrivate(),
        Baselines = new BaselineSpec { Local = false, Ensemble = false, Pooled = false },
        Reporting = study.Reporting with { Verdict = null },
    };

    /// <summary>Only the rounds matter, but every protocol has a batch and an optimiser.</summary>
    private static TrainingSpec ChooseTraining(TrainingSpec asked) =>
        new() { Rounds = PrivateRegression.Rounds, RoundEpochs = 1, Batch = asked.Batch, Optimiser = asked.Optimiser };

    private static InputSpec ChooseInputs(InputSpec asked)
    {
        var inputs = new InputSpec();
        if (!asked.Clinical.IsEmpty)
            inputs = inputs with { Clinical = asked.Clinical, Standardise = Standardisation.Declared };
        if (asked.Bags is not { } bags)
            return inputs;
        return inputs with
        {
            Bags = bags with { Standardise = null, Pool = bags.Kind == BagKind.Tiles ? [TileStatistic.Mean] : null },
            Fusion = asked.Clinical.IsEmpty ? inputs.Fusion : Fusion.Early,
        };
    }

    private static TaskSpec ChooseTask(StudyProtocol study) =>
        study.Task is SurvivalTask task
            ? task with { Loss = CoxLoss.Exponential, TypicalTime = TallyPlan.ScaleOf(study).Typical } : study.Task;

    /// <summary>All training patients are in one fold, and each is tested without her own term. A table's test set stays.</summary>
    private static CrossValidation ChooseSplit(SplitSpec asked) =>
        new(Folds: 1) { TestSet = asked.ReadsMarks ? true : null, OutsideTestSet = (asked as CrossValidation)?.OutsideTestSet };
}
