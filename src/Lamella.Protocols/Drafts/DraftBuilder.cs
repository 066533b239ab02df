namespace Lamella.Protocols;

/// <summary>Builds the protocol of a draft: a regression for a table, and with slides the models that a paper compares.</summary>
internal sealed class DraftBuilder(DraftBasis basis, DraftOptions options)
{
    public const double TestShare = 0.3, ValidationShare = 0.15;

    /// <summary>What a draft has until its author has written title and question.</summary>
    public const string Title = "Title of the study, in one line", Question = "Question of the study, in plain language";

    private const int FirstSeed = 42, SeedsWithoutTotals = 5;

    /// <summary>A difference in the study's metric that does not matter.</summary>
    private const double Margin = 0.05;

    public DraftModels Models { get; } = new(basis, options);

    /// <summary>Builds the protocol, without its hospitals.</summary>
    /// <param name="canValidate">Whether there are enough patients to choose the primary model on a validation set.</param>
    /// <param name="rounds">The rounds of each regression.</param>
    public StudyProtocol Build(bool isMasked, bool canValidate, ImmutableArray<int> rounds)
    {
        var split = ChooseSplit(isMasked, canValidate);
        var testedShare = split is CrossValidation ? 1 : TestShare;
        var models = Models.Build(split, rounds);
        var study = new StudyProtocol
        {
            Study = options.Study,
            Title = basis.Title,
            Question = basis.Question,
            Seeds = ListSeeds(isMasked),
            Sites = [],
            Dictionary = basis.Dictionary,
            Include = basis.Include,
            RequireSlides = basis.RequiresSlides ? true : null,
            Task = ChooseTask(isMasked),
            Inputs = BuildInputs(isMasked),
            Split = split,
            Model = models[0].Model,
            Training = models[0].Training,
            Strategies = [.. models.Select(model => Models.ChooseStrategy(model, split))],
            Baselines = new BaselineSpec(),
            Analyses = DraftAnalyses.Build(basis, testedShare, isMasked, Models.HasBags),
            SecureAggregation = isMasked ? BuildMasks() : null,
            Reporting = new ReportingSpec { MinimumCell = StartingPolicy.Value.MinCellSize, Verdict = new VerdictSpec { Margin = Margin } },
        };

        if (Models.IsSingle)
            return study with { Inputs = models[0].Select(study.Inputs) };
        return study with { Models = models, Primary = Models.ChoosePrimary(split) };
    }

    /// <summary>A verdict from the figures of single hospitals needs several seeds; one from masked totals needs one.</summary>
    private static ImmutableArray<ulong> ListSeeds(bool isMasked)
    {
        var count = isMasked ? 1 : SeedsWithoutTotals;
        return [.. Enumerable.Range(FirstSeed, count).Select(seed => (ulong)seed)];
    }

    /// <summary>The table's own split comes first. A cross-validation tests every patient, but needs masks.</summary>
    private SplitSpec ChooseSplit(bool isMasked, bool canValidate)
    {
        double? validationShare = canValidate ? ValidationShare : null;
        if (basis.HasSplitColumn)
            return new ColumnSplit { ValidationShare = validationShare };
        if (isMasked)
            return new CrossValidation();
        return new SeededSplit(TestShare) { ValidationShare = validationShare };
    }

    private TaskSpec ChooseTask(bool isMasked)
    {
        if (!isMasked || basis.Task is not SurvivalTask survival)
            return basis.Task;

        var typicalTime = basis.GetVariable(survival.Time).Typical;
        if (typicalTime is not > 0)
            return survival;

        // Under Cox's loss a hospital of three would teach next to nothing, and the scores of each fold would have another offset.
        return survival with { Loss = CoxLoss.Exponential, TypicalTime = typicalTime };
    }

    private InputSpec BuildInputs(bool isMasked)
    {
        var inputs = new InputSpec { Clinical = basis.Clinical, Standardise = Standardisation.None, Bags = BuildBags() };
        if (basis.Clinical.IsEmpty)
            return inputs;

        // With masks, the hospitals count rare codes together. Without them, each hides its own small groups.
        return inputs with { Standardise = Standardisation.Declared, SmallestGroup = isMasked ? null : InputSpec.UsualSmallestGroup };
    }

    private BagInput? BuildBags()
    {
        if (!Models.HasBags)
            return null;
        return new BagInput
        {
            Dimension = options.BagDimension,
            Standardise = Standardisation.Reusable,
            ContractSha256 = options.BagContract ?? "",
        };
    }

    private SecureAggregationSpec BuildMasks() => new() { CommonCode = basis.Clinical.IsEmpty ? null : RareCodes.MinCommon };
}
