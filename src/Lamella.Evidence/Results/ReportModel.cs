namespace Lamella.Evidence;

/// <summary>
/// The evidence about one model of a study, with what no report may show. The program that ran the study fills it, and
/// <see cref="FindingsReader"/> makes the record from it.
/// </summary>
internal sealed record ReportModel
{
    public required StudyProtocol Protocol { get; init; }

    /// <summary>Gets the protocol as declared, if it has other seeds or further models; null if it is the same.</summary>
    public StudyProtocol? DeclaredProtocol { get; init; }

    /// <summary>Gets the results of every run.</summary>
    public required StudyResults Results { get; init; }

    /// <summary>Gets the federated runs with their rounds.</summary>
    public IReadOnlyList<FederatedRun> Runs { get; init; } = [];

    /// <summary>Gets the figures about the model and its rivals.</summary>
    public required ModelFigures Figures { get; init; }

    public required StudyCourse Course { get; init; }

    /// <summary>Gets the sites and their patient counts, by id; 0 if a deployed site has not reported its count.</summary>
    public required ImmutableArray<SiteSummary> Sites { get; init; }

    /// <summary>Gets the patients of a simulated study; empty in a deployed one, whose patients stay at the sites.</summary>
    public ImmutableArray<StudyPatient> Patients { get; init; } = [];

    /// <summary>Gets mean and standard deviation by which numbers were scaled over all hospitals, by variable; empty if unknown.</summary>
    public ImmutableDictionary<string, (double Mean, double Deviation)> Scales { get; init; } = [];

    /// <summary>Gets whether a hospital of the added cohorts has only a few patients, in all or with an outcome.</summary>
    public bool HasSmallCohortHospital { get; init; }

    /// <summary>Gets the tissue review; null if the study cannot have one.</summary>
    public TissueEvidence? Tissue { get; init; }

    /// <summary>Gets the totals of the first strategy; null until their last round has ended.</summary>
    public StudyTally? Tally { get; init; }

    /// <summary>Gets what the study's public files and passports must leave out.</summary>
    public Withholding ToWithhold { get; init; } = Withholding.None;

    /// <summary>Gets the model on clinical data alone, if this one reads slides and both have totals about the same patients.</summary>
    public ReportModel? Clinical { get; init; }

    /// <summary>Gets the study with all its models, under the seeds that have run.</summary>
    public StudyProtocol Study => (DeclaredProtocol ?? Protocol) with { Seeds = Protocol.Seeds };

    /// <summary>Gets the name of the model, which is that of its strategy.</summary>
    public string Name => Protocol.Strategies[0].Name;

    /// <summary>Gets whether it answers the study.</summary>
    public bool IsPrimary => Figures.Models.All(model => !model.IsPrimary || model.Name == Name);

    /// <inheritdoc cref="ReportFindings.IsLocal"/>
    public bool IsLocal => Tally?.AtHand.ContainsKey(Protocol.Plan.Groups.Main) is true;

    /// <inheritdoc cref="ReportView.IsOneCohort"/>
    public bool IsOneCohort => IsLocal && !Protocol.IsPooled;

    /// <summary>Gets whether the totals have arrived, and have any patients. Without them, a study has a status, but no report.</summary>
    public bool HasTotals => Tally is { Hospitals.IsEmpty: false };

    /// <summary>Gets whether every federated run had converged.</summary>
    public bool HasConverged => Trained.All(run => Convergence.IsReached(Protocol.Strategies[0], run.Rounds) is true);

    /// <summary>Gets the loss of the models that were kept on validation patients; null unless every run ended with one.</summary>
    public double? ValidationLoss
    {
        get
        {
            var losses = Trained.Select(GetKeptLoss).ToList();
            return Protocol.Split is CrossValidation || losses.Contains(null) ? null : losses.Average();
        }
    }

    /// <summary>Gets the runs with rounds; a simulation also lists models that were derived from them.</summary>
    private IEnumerable<FederatedRun> Trained => Runs.Where(run => run.Rounds.Count > 0);

    /// <summary>Gets the evidence of a local study as the public may read it: under the smallest cell of its protocol.</summary>
    public ReportModel WithSmallestCell() =>
        this with { Protocol = Protocol with { Reporting = Study.Reporting }, Clinical = Clinical?.WithSmallestCell() };

    /// <summary>Evaluates the main group, and then each further one; empty unless <see cref="HasTotals"/>.</summary>
    public List<IEvaluator> ListGroups() => HasTotals ? Tally!.Evaluate(Protocol) : [];

    private static double? GetKeptLoss(FederatedRun run) =>
        run.Status is RunStatus.Completed or RunStatus.CompletedDegraded ? run.Rounds.Min(round => round.HoldoutLoss) : null;
}

/// <param name="Status">How it ended.</param>
/// <param name="Detail">What a reader should know about its end; may be empty.</param>
internal sealed record FederatedRun(string Strategy, ulong Seed, IReadOnlyList<RoundOutcome> Rounds, RunStatus Status, string Detail = "");
