namespace Lamella.Evidence;

/// <summary>
/// The history of a deployed study, read from a ledger: its runs and rounds, when sites answered, and the scores they signed.
/// </summary>
internal sealed class DeployedHistory
{
    private readonly Dictionary<RunId, List<RoundOutcome>> rounds = [];
    private readonly Dictionary<RunId, (long? Opened, long? Ended)> times = [];
    private readonly Dictionary<(string Study, SiteId Site), long> answered = [];
    private readonly Dictionary<string, (long Entry, long Time)> proposed = [];

    private DeployedHistory(IEnumerable<LedgerEntry> entries, string study)
    {
        foreach (var entry in entries)
            Apply(entry);
        Study = Find(study);
        Runs = ListRuns(Study);
    }

    private DeployedHistory(DeployedHistory other, StudyState study)
    {
        State = other.State;
        answered = other.answered;
        proposed = other.proposed;
        Runs = other.ListRuns(study);
        Study = study;
    }

    private DeployedHistory(DeployedHistory whole, StudyProtocol model)
    {
        State = whole.State;
        answered = whole.answered;
        proposed = whole.proposed;
        Runs = [.. whole.Runs.Where(r => model.Strategies.Any(s => s.Name == r.Strategy))];
        Study = whole.Study with { Protocol = model };
    }

    /// <summary>Gets the federation's state at the end of the ledger.</summary>
    public FederationState State { get; private set; } = FederationState.Empty;

    public StudyState Study { get; }

    /// <summary>Gets the study's runs, in the protocol's order of strategies, then by seed.</summary>
    public ImmutableArray<DeployedRun> Runs { get; }

    /// <summary>Gets the entry that proposed the study, and its time in milliseconds since 1970 UTC.</summary>
    public (long Entry, long Time) Proposal => proposed[Study.Study];

    /// <summary>Gets the runs that ended with a model.</summary>
    public IEnumerable<DeployedRun> Ended => Runs.Where(r => r.State.IsScorable);

    /// <param name="entries">The ledger, from its first entry.</param>
    /// <param name="study">The protocol's hash or its first digits.</param>
    /// <exception cref="LamellaException">The entries break the rules, or the study is missing
    /// (<see cref="ErrorCodes.RequestRefused"/>).</exception>
    public static DeployedHistory Read(IEnumerable<LedgerEntry> entries, string study) => new(entries, study);

    /// <summary>Gets the history of each model, as if the study had no other.</summary>
    public IEnumerable<DeployedHistory> EachModel() => Study.Protocol.EachModel().Select(model => new DeployedHistory(this, model));

    /// <summary>Lists the study from which a retraining descends and its earlier retrainings, from the oldest.</summary>
    public IEnumerable<DeployedHistory> ListEarlierTrainings()
    {
        if (Study.Protocol.IsEvaluation)
            return [];
        var origin = FindOrigin(Study);
        return State.Studies.Values
            .Where(other => !other.Protocol.IsEvaluation && proposed[other.Study].Entry < Proposal.Entry && FindOrigin(other) == origin)
            .OrderBy(other => proposed[other.Study].Entry)
            .Select(other => new DeployedHistory(this, other))
            .Where(other => !other.Study.IsRetired && other.Ended.Any());
    }

    /// <summary>Lists the studies that had a model when this one was proposed.</summary>
    public IEnumerable<StudyProtocol> ListFinishedBefore() => State.Studies.Values
        .Where(other => other.Runs.Select(State.RunOf).Any(run => run.IsScorable && run.EndIndex < Proposal.Entry))
        .Select(other => other.Protocol);

    /// <summary>Gets a site's score of its own model under a seed; null if it has signed none.</summary>
    public ModelScored? Own(SiteId site, ulong seed) =>
        Runs.Where(r => r.Seed == seed).Select(r => r.State.ScoreOf(site, ArmNames.OwnModels)).FirstOrDefault(s => s is not null);

    /// <summary>Gets when a site last answered the study, in milliseconds since 1970 UTC; null if it never did.</summary>
    public long? AnsweredAt(SiteId site) => answered.TryGetValue((Study.Study, site), out var at) ? at : null;

    private void Apply(LedgerEntry entry)
    {
        var e = EventEncoding.Decode(entry.Body.AsSpan());
        State = State.Apply(e, entry.Time, entry.ToHead());
        switch (e)
        {
            case StudyProposed x:
                proposed[x.Study] = (entry.Index, entry.Time);
                break;
            case StudyApproved x:
                answered[(x.Study, x.Site)] = entry.Time;
                break;
            case StudyRefused x:
                answered[(x.Study, x.Site)] = entry.Time;
                break;
            case ApprovalRevoked x:
                answered[(x.Study, x.Site)] = entry.Time;
                break;
            case RunOpened x:
                times[x.Run] = (entry.Time, null);
                break;
            case RunEnded x:
                times[x.Run] = (times.GetValueOrDefault(x.Run).Opened, entry.Time);
                break;
            case RoundRecorded x:
                if (!rounds.TryGetValue(x.Run, out var signed))
                    rounds[x.Run] = signed = [];
                State.RunOf(x.Run).LastOutcome?.AddTo(signed);
                break;
        }
    }

    private StudyState Find(string study) => State.Studies[StudyNames.Find(
        State.Studies.Values.Select(State.NameOf), study,
        $"The ledger has no study '{study}'.",
        State.Studies.IsEmpty ? "This federation has no studies yet."
            : $"Use one of: {string.Join(", ", State.Studies.Values.Select(s => s.Protocol.Study).Distinct())}.")];

    private string FindOrigin(StudyState study) =>
        UpdatedStudy.Find(State, study.Protocol.Updates) is { } earlier ? FindOrigin(State.Studies[earlier.Study]) : study.Study;

    private ImmutableArray<DeployedRun> ListRuns(StudyState study)
    {
        var order = study.Protocol.Strategies.Select(s => s.Name).ToList();
        return [.. study.Runs.OrderBy(r => order.IndexOf(r.Strategy)).ThenBy(r => r.Seed).Select(Run)];
    }

    private DeployedRun Run(RunId run)
    {
        var (opened, ended) = times.GetValueOrDefault(run);
        return new DeployedRun(State.RunOf(run), [.. rounds.GetValueOrDefault(run) ?? []], opened, ended);
    }
}
