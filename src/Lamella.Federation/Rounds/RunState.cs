namespace Lamella.Federation;

/// <summary>The state of a run. Its size does not grow with the number of rounds.</summary>
internal sealed record RunState(RunId Run)
{
    public RunPhase Phase { get; init; }

    /// <summary>Gets the sites that the run waits for, and why; empty unless waiting.</summary>
    public string WaitingReason { get; init; } = "";

    /// <summary>Gets the last finished round; before the first, the number before it.</summary>
    public int Round { get; init; }

    /// <summary>Gets the blob of the current model; empty before the run opens.</summary>
    public string Model { get; init; } = "";

    /// <summary>Gets the blobs of the current server state.</summary>
    public ImmutableArray<string> ServerState { get; init; } = [];

    /// <summary>Gets the blob of the totals of the preparation round; null without.</summary>
    public string? Aggregates { get; init; }

    /// <summary>Gets the current round; null between rounds.</summary>
    public RoundState? CurrentRound { get; init; }

    /// <summary>Gets the attempt of the run, and what its sums have given; null before it opens.</summary>
    public MaskedRun? Masks { get; init; }

    /// <summary>Gets the late updates that are not set aside yet, in the order of their arrival.</summary>
    public ImmutableArray<UpdateSubmitted> LateUpdates { get; init; } = [];

    /// <summary>Gets the last round about which each site made a late statement.</summary>
    public ImmutableSortedDictionary<SiteId, int> LastLateRounds { get; init; } = ImmutableSortedDictionary<SiteId, int>.Empty;

    /// <summary>Gets the training patients of each site's last accepted update.</summary>
    public ImmutableSortedDictionary<SiteId, long> Samples { get; init; } = ImmutableSortedDictionary<SiteId, long>.Empty;

    /// <summary>Gets the number of rounds with missing sites so far.</summary>
    public int DegradedRoundCount { get; init; }

    /// <summary>Gets the round with the lowest validation loss of its base model; null without early stopping.</summary>
    public BestModel? BestModel { get; init; }

    /// <summary>Gets the last finished round.</summary>
    public RoundOutcome? LastOutcome { get; init; }

    /// <summary>Gets the sites' scores of the run's models on their own test patients, in the order of their arrival.</summary>
    public ImmutableArray<ModelScored> Scores { get; init; } = [];

    /// <summary>Gets the own models that hospitals have sent to each other.</summary>
    public ImmutableArray<OwnModelSent> SentModels { get; init; } = [];

    public ImmutableArray<OwnModelsTested> OwnModelTests { get; init; } = [];

    /// <summary>Gets whether the run ended with a model that can be scored.</summary>
    public bool IsScorable => Status is RunStatus.Completed or RunStatus.CompletedDegraded;

    public RunStatus Status { get; init; } = RunStatus.Queued;

    /// <summary>Gets the index of the entry that ended the run; null before.</summary>
    public long? EndIndex { get; init; }

    /// <summary>Gets when it ended, in milliseconds since 1970 UTC; 0 until then.</summary>
    public long EndTime { get; init; }

    /// <summary>Gets the reason if the run did not complete.</summary>
    public string Reason { get; init; } = "";

    /// <summary>Gets a site's score of one of the run's models; null for none.</summary>
    public ModelScored? ScoreOf(SiteId site, string arm) => Scores.FirstOrDefault(s => s.Site == site && s.Arm == arm);

    /// <summary>Gets the blobs that the run still needs.</summary>
    public IEnumerable<string> GetReferencedBlobs()
    {
        IEnumerable<string?> names = [Model, Aggregates, BestModel?.Model];
        if (Phase == RunPhase.Ended)
            names = [Model, Aggregates, Masks?.Fits, .. OwnModelRules.ListUntested(this)];
        else
            names = [.. names, .. ServerState, .. Masks?.FirstFiles ?? [], .. Masks?.GetPreviousFiles() ?? []];
        if (CurrentRound is not null && Phase != RunPhase.Ended)
            names = [.. names, CurrentRound.Base, .. CurrentRound.ServerState, .. CurrentRound.Sites.Values.Select(s => s.Update?.Update),
                .. CurrentRound.Contributions.Select(c => c.Update)];
        return names.Where(n => !string.IsNullOrEmpty(n)).Select(n => n!);
    }
}

/// <summary>A model to which early stopping may return.</summary>
/// <param name="Model">Its blob.</param>
/// <param name="Round">The round that scored it.</param>
/// <param name="Loss">Its validation loss.</param>
internal sealed record BestModel(string Model, int Round, double Loss);
