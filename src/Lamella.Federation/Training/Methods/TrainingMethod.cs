namespace Lamella.Federation;

/// <summary>The way in which one model of a study is trained. Its defaults are those of a gradient over all training patients.</summary>
internal abstract class TrainingMethod(TrainingPlan plan, StrategySpec spec)
{
    public TrainingPlan Plan => plan;

    public StrategySpec Spec => spec;

    public string Name => spec.Name;

    /// <summary>Gets the protocol of this model alone.</summary>
    public StudyProtocol Model => field ??= plan.Study.ForModel(spec.Name);

    public ModelShape Shape => field ??= UpdateLayout.ShapeOf(Model);

    public IFederatedStrategy Strategy => field ??= FederatedStrategies.Create(spec);

    /// <summary>Gets the settings of a linear head that is fitted to its end; null for other models.</summary>
    public LbfgsSpec? Regression => spec as LbfgsSpec;

    public bool IsRegression => Regression is not null;

    /// <summary>Gets how the folds of a regression find their penalties; null if the penalty is fixed, and for other models.</summary>
    public RidgeChoice? RidgeChoice => field ??= RidgeChoice.Of(Regression, FoldFits.FoldsOf(plan.Study));

    public bool ChoosesRidge => RidgeChoice is not null;

    /// <summary>Gets whether the model is the mean of the models of a cross-validation's folds.</summary>
    public virtual bool AveragesFolds => plan.Study.Split is CrossValidation && (ChoosesRidge || !IsRegression);

    /// <summary>Gets whether a cross-validation's model is a fit on all patients, so that its file lacks the folds' models.</summary>
    public bool HasFinalFit => plan.Study.Split is CrossValidation && !AveragesFolds;

    /// <summary>Gets whether a cross-validation tests the patients who train. If not, their scores must give no figure.</summary>
    public virtual bool TestsTrainingPatients => true;

    /// <summary>Gets the totals that follow the training of the first seed; null for none.</summary>
    public TallyPlan? Tally => field ??= plan.Recipe.CreateTally(Model);

    /// <summary>Gets the optimiser of local steps.</summary>
    public OptimiserSpec Optimiser => spec.Optimiser ?? Model.Training.Optimiser;

    /// <summary>Gets the weight with which local steps are pulled towards the round's model.</summary>
    public double ProximalWeight => (spec as FedProxSpec)?.Mu ?? 0;

    /// <summary>Gets the factor on the hospitals' mean change of a fold's weights.</summary>
    public double ServerLearningRate => (spec as ScaffoldSpec)?.ServerLearningRate ?? 1;

    /// <summary>Gets whether it is FedAvg, which adds nothing to the hospitals' own steps but their mean.</summary>
    public bool IsPlainAverage => spec is FedAvgSpec;

    /// <summary>Gets the strategy if it is a program's own; otherwise null.</summary>
    public CustomStrategySpec? Custom => spec as CustomStrategySpec;

    /// <summary>Gets what hides single patients in the updates.</summary>
    public virtual Protection Protection => Protection.None;

    /// <summary>Gets whether every update rests on all of a hospital's training patients.</summary>
    public virtual bool UsesAllPatients => true;

    /// <summary>Gets whether it trains in steps, which have a batch and a duration that can be measured.</summary>
    public virtual bool TakesSteps => true;

    /// <summary>Gets whether hospitals are asked for their training loss, which would be exact.</summary>
    public bool ReportsLoss => Protection == Protection.None;

    /// <summary>Gets whether each hospital repeats the coordinator's last step. A new attempt then starts the fit again.</summary>
    public virtual bool RepeatsSteps => false;

    /// <summary>Gets whether the coordinator ends the run when all fits have converged.</summary>
    public virtual bool EndsWhenConverged => false;

    /// <summary>Gets whether the run of the first seed trains the fits of all seeds.</summary>
    public virtual bool SharesFits => false;

    /// <summary>Gets whether rare codes are counted before training: under perturbation, if a dropped column's weight stays 0.</summary>
    public bool CountsCodes =>
        plan.Protection == Protection.Perturbation && !Model.Inputs.Clinical.IsEmpty && CovariateLayout.StartsAtZero(Model);

    /// <summary>Gets what the hospitals add up in each kind of round.</summary>
    public MaskedLayout Layout => field ??= new MaskedLayout(this);

    /// <summary>Gets the format of a training update before it is masked.</summary>
    public VectorFormat Format => field ??= Layout.Fits?.Format ?? new VectorFormat(Shape.Manifest, UpdateLayout.Parts(Strategy));

    /// <summary>Gets the number of runs that have rounds.</summary>
    public int TrainedRuns => SharesFits ? 1 : plan.Study.Seeds.Length;

    public long RoundsOfSite => RunLength.RoundsOfSite(plan.Study, spec);

    public int PreparationRounds => (Model.NeedsSums ? 1 : 0) + (CountsCodes ? 1 : 0);

    /// <summary>Gets all files that a training hospital sends in a run, in the order of their rounds.</summary>
    public IReadOnlyList<Release> Releases => field ??= [.. ListReleases()];

    /// <summary>Gets the size of a training update, in bytes.</summary>
    public long UpdateBytes => Releases.Single(r => r.Kind == RoundKind.Training).Bytes;

    /// <summary>Gets the work of a round. Sums for scaling come first, then counts of codes; tallies follow the planned rounds.</summary>
    public RoundKind KindOf(int round)
    {
        if (round == 0 && CountsCodes)
            return RoundKind.Counting;
        if (round <= 0)
            return RoundKind.Preparation;
        return round > RoundsOfSite ? RoundKind.Tally : RoundKind.Training;
    }

    /// <summary>Gets whether a run ends with the rounds of the tally, which is about the model of the first seed.</summary>
    public bool IsTallied(RunId run) => run.Seed == plan.Study.Seeds.Min();

    /// <summary>Creates the optimiser that steps by masked sums of gradients; null if hospitals train the model themselves.</summary>
    public abstract FitPlan? CreateFits();

    private List<Release> ListReleases()
    {
        var releases = new List<Release>();
        if (Model.NeedsSums)
        {
            var protection = Model.Inputs.HasExactSums ? Protection.None : Protection.Perturbation;
            releases.Add(Describe(RoundKind.Preparation, count: 1, protection));
        }

        if (CountsCodes)
            releases.Add(Describe(RoundKind.Counting, count: 1, Protection.Perturbation));
        releases.Add(Describe(RoundKind.Training, RoundsOfSite, Protection));
        releases.AddRange(Tally?.ListReleases(Layout) ?? []);
        return releases;
    }

    private Release Describe(RoundKind kind, long count, Protection protection) => new(kind, count, Layout.LengthOf(kind), protection);
}
