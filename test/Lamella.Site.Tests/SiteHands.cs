namespace Lamella.Site.Tests;

/// <summary>Line, worker, scorer, clock and mask keys of the site. The file of each order is <see cref="EgressStudy.Blob"/>.</summary>
internal sealed class SiteHands : TimeProvider, ICoordinatorConnection, IMaskStore
{
    private MaskRecord masked = new(1, MaskedFiles.SecretOf(EgressStudy.Me));

    public DateTimeOffset Now { get; set; }

    public long Ticks => Now.ToUnixTimeMilliseconds();

    public RoundOrder? Trained { get; private set; }

    /// <summary>How often training was stopped.</summary>
    public int Stops { get; private set; }

    public ScoreOrder? Scored { get; private set; }

    public List<SiteStatement> Statements { get; } = [];

    public List<SiteReport> Reports { get; } = [];

    /// <summary>A site that these are the hands of.</summary>
    private SiteAgentDependencies SetupOf(string folder, IEventStore copy, IWorkPolicy? policy = null) => new()
    {
        Site = EgressStudy.Me,
        Signer = SimulatedSignatures.SignerOf(EgressStudy.Me.Value),
        Coordinator = LedgerOwner.Of(SimulatedSignatures.Scheme, SimulatedSignatures.SignerOf("coordinator")),
        LedgerStore = copy,
        Outbox = new FileOutbox(Path.Combine(folder, "outbox")),
        Policy = policy,
        Masks = new SiteMasks(EgressStudy.Me, this),
        Connection = this,
        Time = this,
    };

    /// <summary>An agent whose hands these are.</summary>
    public SiteAgent AgentOf(string folder, IEventStore copy, IWorkPolicy? policy = null, bool scores = false) =>
        new(SetupOf(folder, copy, policy) with { ScoresModels = scores }) { OnAssigned = Assign };

    public ScoreOrder Take()
    {
        var order = Scored!;
        Scored = null;
        return order;
    }

    public RoundOrder Take(RoundOrder order)
    {
        Trained = null;
        return order;
    }

    public override DateTimeOffset GetUtcNow() => Now;

    /// <summary>Takes what the agent assigns.</summary>
    public void Assign(SiteOrder? order)
    {
        if (order is null && Trained is not null)
            Stops++;
        (Trained, Scored) = (order as RoundOrder, order as ScoreOrder);
        if (Trained is { } round)
            masked = masked with { Files = masked.Files.SetItem(round.Run.ToText(), new(round.Attempt.Context, EgressStudy.Blob)) };
    }

    public MaskRecord Read(string study, int attempt) => masked with { Attempt = attempt };

    public void Save(string study, MaskRecord record) => masked = record;

    public void KeepOnly(IReadOnlyCollection<string> studies)
    {
    }

    public void Send(SiteReport report) => Reports.Add(report);

    public void Send(SignedStatement statement) => Statements.Add(statement.Statement);
}
