namespace Lamella.Federation.Tests;

/// <summary>A federation built event by event: four training sites, a quorum of three, and one site that is only tested on.</summary>
internal sealed class ToldFederation
{
    public const string Model = "1111111111111111111111111111111111111111111111111111111111111111",
        Other = "2222222222222222222222222222222222222222222222222222222222222222";
    public const long Least = 5, Most = 20;

    public static readonly SiteId A = new("a"), B = new("b"), C = new("c"), D = new("d"), Tester = new("tester");
    private readonly Dictionary<SiteId, long> said = [];

    public ToldFederation()
    {
        Tell(new LedgerOpened("test", "simulated", "key"));
        foreach (var site in new[] { A, B, C, D, Tester })
            Tell(new SiteEnrolled(site, $"key of {site}"));
    }

    public FederationState State { get; private set; } = FederationState.Empty;

    public StudyProtocol Protocol { get; init; } = SampleStudy.Of("told", []) with
    {
        Sites = [.. new[] { A, B, C, D }.Select(site => new SiteSpec(site, SiteRole.Train)), new(Tester, SiteRole.External)],
        Strategies = [new FedAvgSpec { Name = "fed" }],
        Quorum = new QuorumSpec { Sites = 3 },
    };

    public string Study => ProtocolEncoding.Hash(Protocol);

    public RunId Run => new(Study, "fed", 1);

    public RunState Stand => State.RunOf(Run);

    private TrainingMethod Method => Protocol.Plan[Run.Strategy];

    /// <summary>Names the files of updates.</summary>
    public static string File(SiteId site, int round) =>
        Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes($"{site} {round}")));

    public void Tell(LedgerEvent e)
    {
        State = State.Apply(e, 1000, new Head(State.Head.Index + 1, Model));
        if (e is SiteStatement statement)
            said[statement.Site] = statement.Number;
    }

    /// <summary>Requires that the fold rejects the event.</summary>
    public void Refuses(LedgerEvent e)
    {
        var fault = Assert.Throws<LamellaException>(() => Tell(e));
        Assert.True(fault.Code is ErrorCodes.LedgerBroken or ErrorCodes.StatementInvalid, fault.Message);
    }

    public StudyProposed Proposal() => new(
        Study, System.Text.Encoding.UTF8.GetString(ProtocolEncoding.Encode(Protocol)), "test", SiteMetrics.AskedBy(Protocol), "test");

    public long Next(SiteId site) => said.GetValueOrDefault(site) + 1;

    public StudyApproved Approval(SiteId site, long most = Most) =>
        new(site, Next(site), Head.Empty, Study, "test", SiteMetrics.AskedBy(Protocol), "Dr Test", "data steward", null, Least, most);

    public UpdateSubmitted Update(SiteId site, int round, long samples = 10, string? start = null) =>
        new(site, Next(site), Head.Empty, Run, round, start ?? Stand.CurrentRound?.Base ?? Stand.Model, File(site, round), 100, samples, 0,
            10, null, null, 0, 100);

    /// <summary>Adds the study, approved by these sites, and queues its run.</summary>
    public void Begin(params SiteId[] approving)
    {
        Tell(Proposal());
        foreach (var site in approving)
            Tell(Approval(site));
        Tell(new RunQueued(Run, "test"));
    }

    /// <summary>Opens the first attempt with the sites that have approved, and the run in it.</summary>
    public void Open()
    {
        var sites = AttemptRules.GetAbleSites(State, State.StudyOf(Run), 1000);
        Tell(new AttemptOpened(Study, 1, sites, ""));
        foreach (var site in sites)
            Tell(new MaskKeyOffered(site, Next(site), Head.Empty, Study, 1, MaskedFiles.PublicKeyOf(site)));
        Tell(new RunOpened(Run, Model, []));
    }

    public RoundOpened Opening(int round) => new(Run, round, Method.KindOf(round), Stand.Model, Stand.ServerState, []);

    /// <summary>Starts a round up to the invitation of its sites.</summary>
    public void Ask(int round)
    {
        Tell(Opening(round));
        Tell(new RoundRules().SelectSites(State, Stand, 1000));
        Tell(new ModelPublished(Run, round, 100));
    }

    public void Contribute(SiteId site, int round)
    {
        Tell(Update(site, round));
        Tell(new UpdateAccepted(Run, round, site, File(site, round), 0));
    }

    public RoundClosed Closing(int round, params SiteId[] counted) => new(
        Run, round, counted.Length == Stand.CurrentRound!.Sites.Count ? RoundResult.Complete : RoundResult.Degraded,
        [.. counted.Select(s => new CountedUpdate(s, round, File(s, round), 10, 1))]);

    /// <summary>Runs a whole round with the sites of the attempt.</summary>
    public void Go(int round)
    {
        Ask(round);
        SiteId[] sites = [.. State.StudyOf(Run).ListMasking(Method.KindOf(round))];
        foreach (var site in sites)
            Contribute(site, round);
        Tell(Closing(round, sites));
        var totals = Method.Tally!.OfRound(Stand.Masks!.TallyRounds).Select(t => new TallyTotal(t.Name, [.. new double[t.Cells]]));
        var isTally = Method.KindOf(round) == RoundKind.Tally;
        Tell(new RoundAggregated(Run, round, Other, [], null) { Totals = new MaskedTotals { Tally = isTally ? [.. totals] : null } });
        Tell(new RoundRecorded(Run, round));
    }

    /// <summary>Runs the remaining rounds of the training and of the tally.</summary>
    public void GoToEnd()
    {
        while (RunLength.GetNextRound(Protocol, Stand, Protocol.Training.Rounds) is { } round)
            Go(round);
    }
}
