namespace Lamella.Protocols;

/// <summary>
/// Chooses the models of a draft. There are at most three: a regression on the clinical variables alone, a regression on all inputs, and
/// a network on tiles, which is averaged with that regression.
/// </summary>
/// <remarks>
/// The network finds what shows in a few tiles, but useless slides cost it much. The regression is the opposite. Their mean does well in
/// both cases, and the better of the two would flatter its own figure.
/// </remarks>
internal sealed class DraftModels
{
    private const string MainRegression = "regression";

    private readonly DraftBasis basis;
    private readonly DraftOptions options;

    /// <exception cref="LamellaException">The options name a head that does not suit the data.</exception>
    public DraftModels(DraftBasis basis, DraftOptions options)
    {
        this.basis = basis;
        this.options = options;
        RequireSuitableHead();
    }

    /// <summary>Gets the smallest batch that the starting policy allows.</summary>
    public static int Batch => StartingPolicy.Value.MinBatchSize!.Value;

    public bool HasBags => options.BagDimension > 0;

    /// <summary>Gets whether a network joins the regression on slides.</summary>
    public bool HasNetwork => HasBags && options.HasTiles && !IsRegressionOnly;

    public bool IsSingle => !HasNetwork && !HasClinicalModel;

    /// <summary>Gets the one of several models that answers the study's question.</summary>
    public string Primary => HasNetwork ? NetworkRecipe.Name : MainRegression;

    private bool IsRegressionOnly => options.Head is "linear" or "logistic" or "cox";

    /// <summary>Gets whether there are both slides and clinical variables.</summary>
    private bool IsFused => HasBags && !basis.Clinical.IsEmpty;

    /// <summary>Gets whether a model without the slides shows what they add.</summary>
    private bool HasClinicalModel => IsFused && !IsRegressionOnly;

    /// <param name="patients">The patients who may train, at all hospitals together.</param>
    public ImmutableArray<StudyModel> Build(int patients)
    {
        var models = new List<StudyModel>();
        if (HasClinicalModel)
            models.Add(BuildRegression("clinical") with { Reads = ModelInputs.Clinical });

        models.Add(BuildRegression(MainRegression) with
        {
            Pool = options.HasTiles ? [TileStatistic.Mean, TileStatistic.Spread, TileStatistic.Quartiles] : [TileStatistic.Mean],
            Fusion = IsFused ? Fusion.Early : Fusion.None,
        });

        if (HasNetwork)
        {
            var network = NetworkRecipe.Build(options, GetOutcomeScale(), IsFused, patients);
            models.Add(network with { Model = network.Model with { AverageWith = MainRegression } });
        }

        return [.. models];
    }

    public StrategySpec ChooseStrategy(StudyModel model)
    {
        var isNetwork = model.Training.RoundSteps > 0;
        if (isNetwork)
            return new FedAvgSpec { Name = model.Name };

        // Slides give many columns, so the penalty matters. Folds can choose it without the tested patients.
        var readsSlides = HasBags && model.Reads != ModelInputs.Clinical;
        return new LbfgsSpec
        {
            Name = IsSingle ? StrategySchemas.PublishedNames["lbfgs"] : model.Name,
            ChooseRidge = readsSlides ? true : null,
        };
    }

    private void RequireSuitableHead()
    {
        if (options.Head.Length == 0 || IsRegressionOnly)
            return;
        if (HasNetwork && options.Epsilon is not null && options.Head != NetworkRecipe.Heads[0])
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"The head '{options.Head}' cannot be trained with differential privacy.",
                "Remove --head for the private attention network, or write --head linear for the regression.");
        }

        if (HasNetwork && NetworkRecipe.Heads.Contains(options.Head))
            return;

        var remedy = HasNetwork
            ? $"Choose one of {string.Join(", ", NetworkRecipe.Heads)}; or --head linear for the regression alone."
            : "Remove --head, or name bags with several tiles a patient with --bags.";
        throw new LamellaException(ErrorCodes.UsageWrong, $"The head '{options.Head}' cannot be drafted for these data.", remedy);
    }

    private StudyModel BuildRegression(string name)
    {
        var head = basis.Task switch
        {
            SurvivalTask => "cox",
            RegressionTask => "linear",
            _ => "logistic",
        };

        // L-BFGS reads only the rounds, but a protocol needs the other settings too.
        // A fit ends when it has converged, so it gets all the rounds that there are.
        var optimiser = new OptimiserSpec { LearningRate = 0.001 };
        var training = new TrainingSpec { Rounds = LbfgsSpec.MaxRounds, RoundEpochs = 1, Batch = Batch, Optimiser = optimiser };
        return new StudyModel { Name = name, Model = HeadPresets.Create(head), Training = training };
    }

    private OutcomeScale? GetOutcomeScale()
    {
        if (basis.Task is not RegressionTask)
            return null;
        var outcome = basis.GetVariable(basis.Task.OutcomeVariables[0]);
        return new OutcomeScale(outcome.Typical!.Value, outcome.Spread!.Value);
    }
}
