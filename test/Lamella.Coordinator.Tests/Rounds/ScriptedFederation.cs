namespace Lamella.Coordinator.Tests;

/// <summary>
/// A coordinator on a real folder with scripted sites, walked step by step until nothing more happens. The run is that of the study's
/// second seed, which ends without a tally.
/// </summary>
internal sealed class ScriptedFederation : IJobRunner, ISiteConnections, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly Queue<(CoordinatorJob Job, RunPlan Plan, RunState Run)> jobs = [];
    private readonly List<RoundOutcome> rounds = [];

    public StrategySpec Spec { get; init; } = new FedAvgSpec { Name = "FedAvg" };

    public QuorumSpec Quorum { get; init; } = new();

    public int Rounds { get; init; } = 4;

    public int? Patience { get; init; }

    public IReadOnlyList<ScriptedSite> Sites { get; init; } = [new("a", 10), new("b", 20), new("c", 30)];

    /// <summary>Sites that only test. They reject the study, so that its attempt begins without them.</summary>
    public IReadOnlyList<SiteId> Testers { get; init; } = [];

    /// <summary>Called before each job; throws to stop the process there.</summary>
    public Action<CoordinatorJob> BeforeJob { get; set; } = _ => { };

    /// <summary>Called when nothing more happens, before the process ends.</summary>
    public Action<FederationCoordinator> AtEnd { get; set; } = _ => { };

    public StudyProtocol Protocol
    {
        get
        {
            var sample = SampleStudy.Of("scripted", Sites.Select(s => s.Site), Rounds, variables: 6);
            return sample with
            {
                Seeds = [0, 1],
                Sites = [.. sample.Sites, .. Testers.Select(s => new SiteSpec(s, SiteRole.External))],
                Training =
                    sample.Training with { EarlyStopping = Patience is { } p ? new EarlyStopping(StoppingData.SiteHoldout, 0.2, p) : null },
                Strategies = [Spec],
                Quorum = Quorum,
            };
        }
    }

    public RunId Run => new(ProtocolEncoding.Hash(Protocol), Spec.Name, 1);

    public ParameterManifest Manifest => RunPlan.Of(Protocol, Run).Manifest;

    /// <summary>The messages to sites that have connected.</summary>
    public List<(SiteId Site, IReadOnlyList<LedgerEntry> Entries)> Sent { get; } = [];

    /// <summary>Called before the first tick.</summary>
    public Action<FederationCoordinator> AtStart { get; set; } = _ => { };

    /// <summary>The rounds on record, each once.</summary>
    public IReadOnlyList<RoundOutcome> Recorded => rounds;

    /// <summary>Runs what is left in one process; returns the run as it stands when nothing more happens.</summary>
    public RunState Go(Action<RoundOutcome>? recorded = null)
    {
        rounds.Clear();
        jobs.Clear();
        using var store = new SqliteEventStore(folder.File("ledger.db"));
        var blobs = new FileBlobStore(folder.File("blobs"));
        var work = new RoundJobExecutor(blobs);
        var coordinator = new FederationCoordinator(new CoordinatorDependencies
        {
            Federation = "scripted",
            Store = store,
            Blobs = blobs,
            Signer = SimulatedSignatures.SignerOf("coordinator"),
            Scheme = SimulatedSignatures.Scheme,
            Jobs = this,
            Connections = this,
            Time = TimeProvider.System,
            OnEventAppended = (e, state) =>
            {
                if (e is not RoundRecorded told)
                    return;
                rounds.Add(state.RunOf(told.Run).LastOutcome!);
                recorded?.Invoke(rounds[^1]);
            },
        });
        if (coordinator.State.Studies.IsEmpty)
            Begin(coordinator);
        AtStart(coordinator);
        coordinator.Tick();
        long before;
        do
        {
            before = coordinator.State.Head.Index;
            while (jobs.TryDequeue(out var next))
            {
                BeforeJob(next.Job);
                coordinator.CompleteJob(next.Job, work.Execute(next.Job, next.Plan, next.Run));
            }

            foreach (var site in Sites)
                Answer(coordinator, blobs, site);
        }
        while (coordinator.State.Head.Index != before || jobs.Count > 0);
        AtEnd(coordinator);
        return coordinator.State.RunOf(Run);
    }

    /// <summary>Where blobs are.</summary>
    public string BlobFolder => folder.File("blobs");

    /// <summary>Where a blob is.</summary>
    public string PathOf(string blob) => folder.File("blobs", blob[..2], blob);

    public IReadOnlyList<LedgerEvent> Events()
    {
        using var store = new SqliteEventStore(folder.File("ledger.db"), readOnly: true);
        return [.. store.Read(0).Select(e => EventEncoding.Decode(e.Body.AsSpan()))];
    }

    public int BlobCount() => new FileBlobStore(folder.File("blobs")).List().Count;

    public IReadOnlyList<LedgerEntry> Entries()
    {
        using var store = new SqliteEventStore(folder.File("ledger.db"), readOnly: true);
        return [.. store.Read(0)];
    }

    public LedgerAuditResult Verify()
    {
        using var store = new SqliteEventStore(folder.File("ledger.db"), readOnly: true);
        return LedgerAudit.Run(store.Read(0));
    }

    public void Start(CoordinatorJob job, RunPlan plan, RunState run) => jobs.Enqueue((job, plan, run));

    public void Send(SiteId site, IReadOnlyList<LedgerEntry> entries) => Sent.Add((site, entries));

    public void Dispose() => folder.Dispose();

    private void Begin(FederationCoordinator coordinator)
    {
        var study = ProtocolEncoding.Hash(Protocol);
        foreach (var site in Sites)
            coordinator.Enrol(site.Site, SimulatedSignatures.SignerOf(site.Site.Value).PublicKey);
        foreach (var site in Testers)
            coordinator.Enrol(site, SimulatedSignatures.SignerOf(site.Value).PublicKey);
        coordinator.Propose(Protocol, "test", "test");
        foreach (var site in Sites)
        {
            Say(coordinator, site, (number, head) => new StudyApproved(
                site.Site, number, head, study, "test", SiteMetrics.AskedBy(Protocol), "Dr Test", "data steward", null, site.Samples,
                site.Samples));
        }

        foreach (var site in Testers)
            Say(coordinator, new ScriptedSite(site.Value, 0), (number, head) => new StudyRefused(site, number, head, study, "Dr Test", ""));
        coordinator.Queue(Run, "test");
    }

    private void Answer(FederationCoordinator coordinator, FileBlobStore blobs, ScriptedSite site)
    {
        var study = coordinator.State.StudyOf(Run);
        if (SiteRules.GetAttempts(coordinator.State, site.Site, 0) is [{ Attempt: { } attempt }] && !attempt.Keys.ContainsKey(site.Site))
        {
            var key = MaskedFiles.PublicKeyOf(site.Site);
            Say(coordinator, site, (number, head) => new MaskKeyOffered(site.Site, number, head, study.Study, attempt.Number, key));
        }

        foreach (var order in SiteRules.GetRoundOrders(coordinator.State, site.Site, 0).Where(o => site.Answers(o.Round)))
        {
            if (coordinator.State.RunOf(order.Run).CurrentRound!.Sites[site.Site].Stage == SiteStage.Failed)
                continue;
            if (site.Fails(order.Round) is { } code)
            {
                Say(coordinator, site,
                    (number, head) => new WorkFailed(site.Site, number, head, order.Run, order.Round, code, Final: true));
                continue;
            }

            using var file = blobs.OpenRead(order.ModelSha256);
            var bytes = site.Update(order, Safetensors.Read(file, Manifest, "model"), coordinator.State.StudyOf(Run));
            using var writer = blobs.Create();
            writer.Write(bytes);
            var name = writer.Commit();
            Say(coordinator, site, (number, head) => site.Says(new UpdateSubmitted(
                site.Site, number, head, order.Run, order.Round, order.ModelSha256, name, bytes.Length, site.Samples,
                10L * (order.Round - 1), 10, null, null, 0, file.Length)));
        }
    }

    private static void Say(FederationCoordinator coordinator, ScriptedSite site, Func<long, Head, SiteStatement> make)
    {
        var statement = make((coordinator.State.Sites[site.Site].StatementCount) + 1, coordinator.State.Head);
        var signed = SignedStatement.Sign(statement, SimulatedSignatures.SignerOf(site.Site.Value));
        Assert.Equal(StatementReplyKind.Accepted, coordinator.Receive(site.Site, signed.Body.AsMemory(), signed.Signature.AsMemory()).Kind);
    }
}
