namespace Lamella.Protocols;

/// <summary>Writes out what <c>privacy</c> implies in a draft: one <see cref="PrivateTraining"/>, and nothing else that leaves.</summary>
internal static class GuaranteeSettings
{
    /// <summary>The share of the patients that tests a network, unless others are held out.</summary>
    public const double SecretShare = 0.25;

    /// <summary>With so many patients, the secret quarter is about a hundred. Answers have noise, so the limit lies below 400.</summary>
    public const int MinForSecretShare = 380;

    /// <summary>Fewer held-out patients give no figure worth a network. With fewer than enough, a large study draws a quarter.</summary>
    private const int MinHeldOut = 20, EnoughHeldOut = 50;

    /// <summary>Gets whether a draft, which may be unfinished, has the hospitals, inputs and scale that the fit needs.</summary>
    public static bool Suits(StudyProtocol draft)
    {
        var hasInputs = draft.Inputs.Bags is not null || !draft.Inputs.Clinical.IsEmpty;
        var hasScale = draft.Task is BinaryTask or MulticlassTask || TallyPlan.HasScale(draft);
        return hasInputs && hasScale && !draft.MainSites.IsEmpty;
    }

    /// <summary>Gives a draft on tiles the network if enough patients can test it. Otherwise it stays as it is.</summary>
    public static StudyProtocol ChooseNetwork(StudyProtocol draft, long training, long heldOut)
    {
        var drawsTestSet = training >= MinForSecretShare && heldOut < EnoughHeldOut && !draft.Split.ReadsMarks;
        if (!drawsTestSet && heldOut < MinHeldOut)
            return draft;

        return AsNetwork(drawsTestSet ? draft with { Split = new CrossValidation { TestShare = SecretShare } } : draft);
    }

    public static StudyProtocol AsNetwork(StudyProtocol study) =>
        study with { Models = null, Model = HeadPresets.Create(HeadPresets.LinearAttention) };

    /// <summary>The protocol's head decides between the network and the regression, which replaces any other model.</summary>
    public static StudyProtocol Apply(StudyProtocol study)
    {
        var isNetwork = study.Models is null && PrivateSchedule.IsNetwork(study.Model) && study.Inputs.Bags is not null;
        var regression = study.Task is BinaryTask ? "logistic" : "linear";
        var head = HeadPresets.Create(isNetwork ? HeadPresets.LinearAttention : regression);
        return study with
        {
            Models = null,
            Primary = null,
            ExternalPrivacy = null,
            Model = head,
            Strategies = [isNetwork ? new FedAvgSpec { Name = NetworkRecipe.Name } : new LbfgsSpec { Name = "regression" }],
            Training = ChooseTraining(study.Training, head),
            Inputs = ChooseInputs(study.Inputs, isNetwork),
            Task = ChooseTask(study),
            Split = ChooseSplit(study, isNetwork),
            Seeds = [study.Seeds[0]],
            SecureAggregation = study.SecureAggregation! with { Blur = false, CommonCode = null, MergeRareCodes = null },
            Analyses = study.Analyses!.KeepPrivate(),
            Baselines = new BaselineSpec { Local = false, Ensemble = false, Pooled = false },
            Reporting = study.Reporting with { Verdict = null },
        };
    }

    /// <summary>Only the rounds matter, but every protocol has a batch and an optimiser.</summary>
    private static TrainingSpec ChooseTraining(TrainingSpec asked, ModelSpec head) =>
        new() { Rounds = PrivateSchedule.CountRounds(head), RoundEpochs = 1, Batch = asked.Batch, Optimiser = asked.Optimiser };

    private static InputSpec ChooseInputs(InputSpec asked, bool isNetwork)
    {
        var inputs = new InputSpec();
        if (!asked.Clinical.IsEmpty)
            inputs = inputs with { Clinical = asked.Clinical, Standardise = Standardisation.Declared };

        if (asked.Bags is not { } bags)
            return inputs;

        var isPooled = bags.Kind == BagKind.Tiles && !isNetwork;
        return inputs with
        {
            Bags = bags with { Standardise = null, Pool = isPooled ? [TileStatistic.Mean] : null },
            Fusion = asked.Clinical.IsEmpty ? inputs.Fusion : Fusion.Early,
        };
    }

    private static TaskSpec ChooseTask(StudyProtocol study) =>
        study.Task is SurvivalTask task
            ? task with { Loss = CoxLoss.Exponential, TypicalTime = TallyPlan.ScaleOf(study).Typical } : study.Task;

    /// <summary>All training patients are in one fold. A table's test set stays, and a network needs some held-out patients.</summary>
    private static CrossValidation ChooseSplit(StudyProtocol study, bool isNetwork)
    {
        var asked = study.Split as CrossValidation;
        var external = study.Sites.Select(site => site.Id).Except(study.MainSites).ToImmutableArray();
        var needsTestSet = isNetwork && external.IsEmpty && !study.Split.ReadsMarks;
        if (asked?.TestShare is null && !needsTestSet)
            return new CrossValidation(Folds: 1) { TestSet = study.Split.ReadsMarks ? true : null, OutsideTestSet = asked?.OutsideTestSet };

        return new CrossValidation(Folds: 1)
        {
            TestSet = true,
            TestShare = asked?.TestShare ?? SecretShare,
            OutsideTestSet = external.IsEmpty ? null : external,
        };
    }
}
