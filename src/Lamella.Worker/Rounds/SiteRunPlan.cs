namespace Lamella.Worker;

/// <summary>A site's settings for a run.</summary>
internal sealed record SiteRunPlan
{
    public required SiteId Site { get; init; }

    public required RunId Run { get; init; }

    /// <summary>Gets the strategy, of which the site's half is used here.</summary>
    public required IFederatedStrategy Strategy { get; init; }

    /// <summary>Gets the manifest of the whole model: shared parameters first, then those kept at the site.</summary>
    public required ParameterManifest Manifest { get; init; }

    /// <summary>Gets the parameters of the published model, in which an averaged regression follows those that train.</summary>
    public ParameterManifest Published { get => field ?? Manifest; init; }

    /// <summary>Gets the training settings.</summary>
    public required TrainingSpec Training { get; init; }

    /// <summary>Gets the site's optimiser settings.</summary>
    public required OptimiserSpec Optimiser { get; init; }

    /// <summary>
    /// Gets the function that returns the site's training and validation patients, scaled by the totals of the preparation round (null
    /// without one).
    /// </summary>
    public required Func<ColumnSums?, SiteExamples> Patients { get; init; }

    /// <summary>Gets the random draws for batches and dropout; null for the site's public ones.</summary>
    public DrawSource? Draws { get; init; }

    /// <summary>Gets the numbers of patients that the site reports; null for the number it trains on.</summary>
    public PatientCounts? ReportedCounts { get; init; }

    /// <summary>Gets the sums for the preparation round; null without one.</summary>
    public ColumnSums? Sums { get; init; }

    /// <summary>Gets the site's part of the penalty of a regression.</summary>
    public double Ridge { get; init; }

    /// <summary>Gets the minimum number of patients in a sum.</summary>
    public int MinimumCell { get; init; } = 1;

    /// <summary>
    /// Gets the order of patients; null for the default order of the run's seed. Set it to reproduce a run made elsewhere.
    /// </summary>
    public IBatchSchedule? Schedule { get; init; }

    /// <summary>Gets the training method with the site's data; null for settings that a program has made without a protocol.</summary>
    internal LocalStatistics? Statistics { get; init; }

    /// <summary>Gets whether the tally compares with a model of the site's own.</summary>
    internal bool HasOwnModel { get; init; }

    /// <summary>Gets the models with which the tally compares; null in a study without one.</summary>
    internal IComparedModels? Compared { get; init; }

    /// <summary>Gets what compares an update with its earlier model; null in a simulation.</summary>
    internal UpdateScoring? UpdateScoring { get; init; }

    /// <summary>Creates a site's settings from the protocol.</summary>
    public static SiteRunPlan Create(StudyProtocol protocol, RunId run, SiteData data, ModelShape shape)
    {
        var method = protocol.Plan[run.Strategy];
        var trainingSites = protocol.Sites.Count(site => site.Role == SiteRole.Train);
        return new SiteRunPlan
        {
            Site = data.Site.Id,
            Run = run,
            Strategy = method.Strategy,
            Manifest = shape.Manifest,
            Published = shape.Finished,
            Training = protocol.Training,
            Optimiser = method.Optimiser,
            Patients = data.WithTotals,
            Draws = data.Draws,
            ReportedCounts = data.ReportedCounts,
            Sums = data.Sums,
            Statistics = new LocalStatistics(method, data),
            MinimumCell = protocol.Reporting.MinimumCell,
            HasOwnModel = protocol.Baselines.Local && data.HasOwnModel,
            Ridge = method.Regression is { } regression ? regression.RidgeFor(shape) / trainingSites : 0,
        };
    }

    /// <summary>Creates the work for a kind of round.</summary>
    internal IRoundWork CreateWork(RoundKind kind) => kind switch
    {
        RoundKind.Preparation => new ColumnSumsWork(),
        RoundKind.Counting => new CodeCountWork(Statistics!),
        RoundKind.Training when Statistics is null => new LocalStepsWork(),
        RoundKind.Training => TrainingWork.Choose(Statistics),
        RoundKind.Tally => new TallyWork(Statistics!),
        _ => throw new NotSupportedException($"The worker has no work for a round of the kind {kind}."),
    };
}
