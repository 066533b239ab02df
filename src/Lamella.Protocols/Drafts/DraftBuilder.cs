namespace Lamella.Protocols;

/// <summary>Builds the protocol of a draft: a regression for a table, and with slides the models that a paper compares.</summary>
internal sealed class DraftBuilder
{
    public const double TestShare = 0.3, ValidationShare = 0.15;

    /// <summary>What a draft has until its author has written title and question.</summary>
    public const string Title = "Title of the study, in one line", Question = "Question of the study, in plain language";

    /// <summary>Rounds in which a regression converges: on pooled tiles, and on a table for no column and at most.</summary>
    private const int PooledRounds = 20, BaseRounds = 12, MaxTableRounds = 36;

    /// <summary>A verdict from the figures of single hospitals needs several seeds; one from totals needs one.</summary>
    private const int Seeds = 5;

    private readonly DraftBasis basis;
    private readonly DraftOptions options;
    private readonly ImmutableArray<Variable> dictionary;
    private readonly ImmutableArray<string> clinical;
    private readonly TaskSpec task;
    private readonly bool hasBags, isSingle;

    public DraftBuilder(DraftBasis basis, DraftOptions options)
    {
        (this.basis, this.options, task, hasBags) = (basis, options, basis.Task, options.BagDimension > 0);
        (dictionary, clinical) = (basis.Dictionary, basis.Clinical);
        var isRegressionOnly = options.Head is "linear" or "logistic" or "cox";
        HasNetwork = hasBags && options.HasTiles && !isRegressionOnly;
        if (options.Head.Length > 0 && !isRegressionOnly && !(HasNetwork && NetworkRecipe.Heads.Contains(options.Head)))
            throw new LamellaException(ErrorCodes.UsageWrong, $"The head '{options.Head}' cannot be drafted for these data.",
                HasNetwork ? $"Choose one of {string.Join(", ", NetworkRecipe.Heads)}; or --head linear for the regression alone."
                : "Remove --head, or name bags with several tiles a patient with --bags.");

        isSingle = !hasBags || isRegressionOnly || (!HasNetwork && clinical.IsEmpty);
        var columns = dictionary.IntersectBy(clinical, v => v.Name).Sum(v => Math.Max(1, v.Codes.Length));
        var isBinary = basis.OutcomeCodes == 2;
        var table = Math.Min(MaxTableRounds, BaseRounds + (columns * (isBinary ? 1 : 2)));
        WantedRounds = !hasBags ? [table] : !clinical.IsEmpty && !isSingle ? [table, PooledRounds] : [PooledRounds];
    }

    /// <summary>Gets whether a network competes with the regression on slides.</summary>
    public bool HasNetwork { get; }

    /// <summary>Gets the rounds in which each regression is sure to converge.</summary>
    public ImmutableArray<int> WantedRounds { get; }

    /// <summary>Builds the protocol, without its hospitals.</summary>
    /// <param name="validates">Whether there are enough patients to choose the primary model on a validation set.</param>
    /// <param name="rounds">The rounds of each regression.</param>
    public StudyProtocol Build(bool isMasked, bool validates, ImmutableArray<int> rounds)
    {
        SplitSpec split = basis.HasSplitColumn ? new ColumnSplit() : isMasked ? new CrossValidation() : new SeededSplit(TestShare);
        var (isFolded, chooses) = (split is CrossValidation, validates && split is not CrossValidation);
        var models = BuildModels(chooses, isFolded, rounds);
        return new StudyProtocol
        {
            Study = options.Study,
            Title = basis.Title,
            Question = basis.Question,
            Seeds = [.. Enumerable.Range(42, isMasked ? 1 : Seeds).Select(seed => (ulong)seed)],
            Sites = [],
            Dictionary = dictionary,
            Include = basis.Include,
            RequireSlides = basis.RequiresSlides ? true : null,

            // Under Cox's loss a hospital of three would teach next to nothing, and the scores of each fold would have another offset.
            Task = isMasked && task is SurvivalTask survival && dictionary.First(v => v.Name == survival.Time).Typical
                is > 0 and var time
                ? survival with { Loss = CoxLoss.Exponential, TypicalTime = time } : task,
            Inputs = isSingle ? models[0].Select(BuildInputs(isMasked)) : BuildInputs(isMasked),
            Split = split with { ValidationShare = chooses ? ValidationShare : null },
            Model = models[0].Model,
            Training = models[0].Training,
            Strategies = [.. models.Select(StrategySpec (m) => m.Training.RoundSteps > 0 ? new FedAvgSpec { Name = m.Name }
                : new LbfgsSpec
                {
                    Name = isSingle ? StrategySchemas.PublishedNames["lbfgs"] : m.Name,
                    ChooseRidge = isFolded && hasBags && m.Reads != ModelInputs.Clinical ? true : null,
                })],
            Models = isSingle ? null : models,
            Primary = isSingle ? null : chooses ? StudyModels.ByValidation : isFolded && HasNetwork ? StudyModels.ByResult : "regression",
            Baselines = new BaselineSpec(),
            Analyses = DraftAnalyses.Build(basis, isFolded ? 1 : TestShare, isMasked, hasBags),
            SecureAggregation = isMasked ? new SecureAggregationSpec { CommonCode = clinical.IsEmpty ? null : RareCodes.MinCommon } : null,
            Reporting = new ReportingSpec { MinimumCell = StartingPolicy.Value.MinCellSize, Verdict = new VerdictSpec { Margin = 0.05 } },
        };
    }

    private InputSpec BuildInputs(bool isMasked) => new()
    {
        Clinical = clinical,
        Standardise = clinical.IsEmpty ? Standardisation.None : Standardisation.Declared,
        SmallestGroup = clinical.IsEmpty || isMasked ? null : InputSpec.UsualSmallestGroup,
        Bags = !hasBags ? null : new BagInput
        {
            Dimension = options.BagDimension,
            Standardise = Standardisation.Reusable,
            ContractSha256 = options.BagContract ?? "",
        },
    };

    private ImmutableArray<StudyModel> BuildModels(bool chooses, bool isFolded, ImmutableArray<int> rounds)
    {
        var (isFused, batch) = (hasBags && !clinical.IsEmpty, StartingPolicy.Value.MinBatchSize!.Value);
        StudyModel Regression(string name, int count) => new()
        {
            Name = name,
            Model = HeadPresets.Create(task switch { SurvivalTask => "cox", RegressionTask => "linear", _ => "logistic" }),
            Training = new TrainingSpec { Rounds = count, RoundEpochs = 1, Batch = batch, Optimiser = new() { LearningRate = 0.001 } },
        };

        List<StudyModel> models = rounds.Length > 1 ? [Regression("clinical", rounds[0]) with { Reads = ModelInputs.Clinical }] : [];
        models.Add(Regression("regression", rounds[^1]) with
        {
            Pool = options.HasTiles ? [TileStatistic.Mean, TileStatistic.Spread, TileStatistic.Quartiles] : [TileStatistic.Mean],
            Fusion = isFused ? Fusion.Early : Fusion.None,
        });
        var outcome = task is RegressionTask ? dictionary.First(v => v.Name == task.OutcomeVariables[0]) : null;
        if (HasNetwork)
            models.Add(NetworkRecipe.Build(options, outcome, batch, chooses, isFolded, isFused));
        return [.. models];
    }
}
