namespace Lamella.Testing;

/// <summary>A whole ledger told event by event, with simulated signatures: chain, numbers and heads as they must be.</summary>
internal sealed class LedgerBuilder
{
    private static readonly ISigner Coordinator = SimulatedSignatures.SignerOf("coordinator");

    /// <summary>Opens a ledger and enrols sites.</summary>
    public LedgerBuilder(string federation, params IEnumerable<SiteId> sites)
    {
        Append(new LedgerOpened(federation, SimulatedSignatures.SchemeName, Coordinator.PublicKey));
        foreach (var site in sites)
            Append(new SiteEnrolled(site, SimulatedSignatures.SignerOf(site.Value).PublicKey));
    }

    public List<LedgerEntry> Entries { get; } = [];

    public FederationState State { get; private set; } = FederationState.Empty;

    /// <summary>Time of the next entry, milliseconds since 1970 UTC; a minute on with each.</summary>
    public long Time { get; set; } = 1_790_000_000_000;

    /// <summary>Gets or sets the function that gives the cells of a tally's total; by default they are 0.</summary>
    internal Func<RunId, Tally, double[]> GetCells { get; set; } = (_, tally) => new double[tally.Cells];

    /// <summary>The coordinator says it.</summary>
    public void Append(LedgerEvent e) => AppendEntry(Signer.Coordinator, EventEncoding.Encode(e), null);

    /// <summary>The coordinator says what the rules of a ledger do not allow: the last entry that can be told.</summary>
    public void AppendInvalid(LedgerEvent e) => Entries.Add(Entry(Signer.Coordinator, EventEncoding.Encode(e), null));

    /// <summary>A site says it, with its next number and the head before.</summary>
    public void AppendStatement(SiteId site, Func<long, Head, SiteStatement> create)
    {
        var signed = SignedStatement.Sign(create((State.Sites[site].StatementCount) + 1, State.Head),
            SimulatedSignatures.SignerOf(site.Value));
        AppendEntry(Signer.Of(site), signed.Body, signed.Signature);
    }

    /// <summary>A study is proposed, and these sites allow all that it asks.</summary>
    public string Propose(StudyProtocol protocol, params IEnumerable<SiteId> approving)
    {
        var study = ProtocolEncoding.Hash(protocol);
        Append(new StudyProposed(study, System.Text.Encoding.UTF8.GetString(ProtocolEncoding.Encode(protocol)), "research",
            SiteMetrics.AskedBy(protocol), "Dr Study"));
        foreach (var site in approving)
            AppendStatement(site, (number, seen) => new StudyApproved(site, number, seen, study, "research", SiteMetrics.AskedBy(protocol),
                $"Dr {site}", "data steward", null, 1, 1000));
        return study;
    }

    /// <summary>A study's first attempt begins with all sites that have approved, unless it has begun. Each offers its key.</summary>
    public void BeginAttempt(string study)
    {
        if (State.Studies[study].Attempt is not null)
            return;
        var sites = AttemptRules.GetAbleSites(State, State.Studies[study], Time);
        Append(new AttemptOpened(study, 1, sites, ""));
        foreach (var site in sites)
            AppendStatement(site, (number, seen) => new MaskKeyOffered(site, number, seen, study, 1, MaskedFiles.PublicKeyOf(site)));
    }

    /// <summary>A run is queued and begins, in its study's attempt.</summary>
    public void OpenRun(RunId run)
    {
        Append(new RunQueued(run, "Dr Study"));
        BeginAttempt(run.ProtocolSha256);
        Append(new RunOpened(run, State.StudyOf(run).Protocol.Start?.Model ?? CreateBlobName($"{run} 0"), []));
    }

    /// <summary>A run begins, and the sites of its attempt are asked for its first round.</summary>
    public void OpenRound(RunId run)
    {
        OpenRun(run);
        Ask(run, FindNextRound(run)!.Value);
    }

    /// <summary>A run from its beginning to its end, every training site in every round.</summary>
    /// <returns>Blob of its model.</returns>
    public string CompleteRun(RunId run)
    {
        CompleteRounds(run);
        Append(new RunEnded(run, RunStatus.Completed, State.RunOf(run).Model, ""));
        return State.RunOf(run).Model;
    }

    /// <summary>All rounds of a run and of its tally. The run is not ended.</summary>
    public void CompleteRounds(RunId run)
    {
        OpenRun(run);
        CompleteRest(run);
    }

    /// <summary>The remaining rounds of a run that is between two rounds.</summary>
    public void CompleteRest(RunId run)
    {
        while (FindNextRound(run) is { } round)
        {
            Ask(run, round);
            var sites = State.StudyOf(run).ListMasking(State.RunOf(run).CurrentRound!.Kind);
            foreach (var site in sites)
                Update(run, round, site);
            Close(run, round);
        }
    }

    /// <summary>Creates the entry after a head; without a signature the coordinator signs it.</summary>
    public static LedgerEntry Entry(Head head, long time, Signer signer, ImmutableArray<byte> body, ISigner coordinator,
        ImmutableArray<byte>? signature = null)
    {
        var hash = LedgerHash.OfEntry(head.Index + 1, head.Hash, time, LedgerHash.OfContent(signer, body.AsSpan()));
        return new LedgerEntry(head.Index + 1, head.Hash, time, signer, body, hash,
            signature ?? [.. coordinator.Sign(Convert.FromHexString(hash))]);
    }

    /// <summary>The name of some file.</summary>
    public static string CreateBlobName(string what) =>
        Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(what)));

    private static long SamplesOf(SiteId site) => 80 + (10 * site.Value.Length);

    private int? FindNextRound(RunId run)
    {
        var study = State.StudyOf(run);
        return RunLength.GetNextRound(study.Protocol, State.RunOf(run), RunLength.Rounds(study.Protocol, study.Plan[run.Strategy].Spec));
    }

    private void Ask(RunId run, int round)
    {
        var study = State.StudyOf(run);
        var kind = study.Plan[run.Strategy].KindOf(round);
        Append(new RoundOpened(run, round, kind, State.RunOf(run).Model, [], []));
        var invited = study.ListMasking(kind);
        var excluded = study.ListAsked(kind).Except(invited).Select(site => new ExcludedSite(site, "is not in attempt 1"));
        Append(new SitesSelected(run, round, invited, [.. excluded]));
        Append(new ModelPublished(run, round, 400_000));
    }

    private void Update(RunId run, int round, SiteId site)
    {
        var update = CreateBlobName($"{run} {round} {site}");
        var samples = State.StudyOf(run).IsTester(site) ? 0 : SamplesOf(site);
        AppendStatement(site, (number, seen) => new UpdateSubmitted(site, number, seen, run, round, State.RunOf(run).Model, update, 400_000,
            samples, 20 * Math.Max(0, round - 1), 20, null, null, 0, 400_000));
        Append(new UpdateAccepted(run, round, site, update, 0));
    }

    private void Close(RunId run, int round)
    {
        var open = State.RunOf(run).CurrentRound!;
        var result = open.Accepted.Count() == open.Sites.Count ? RoundResult.Complete : RoundResult.Degraded;
        var counted = open.Accepted.Select(site => new CountedUpdate(site.Site, round, site.Update!.Update, site.Update.Samples, 1));
        Append(new RoundClosed(run, round, result, [.. counted]));

        var model = open.Kind == RoundKind.Training ? CreateBlobName($"{run} {round}") : open.Base;
        var sums = open.Kind == RoundKind.Preparation ? CreateBlobName($"{run} sums") : null;
        Append(new RoundAggregated(run, round, model, [], sums) { Totals = CreateTotals(run, open) });
        Append(new RoundRecorded(run, round));
    }

    private MaskedTotals CreateTotals(RunId run, RoundState round)
    {
        if (round.Kind == RoundKind.Training)
            return new MaskedTotals { Loss = 0.3 + (0.4 * Math.Exp(-round.Round)) + (0.01 * (run.Seed % 5)) };
        if (round.Kind != RoundKind.Tally)
            return new MaskedTotals { Dropped = round.Kind == RoundKind.Counting ? [] : null };

        var tallies = State.StudyOf(run).Plan[run.Strategy].Tally!.OfRound(State.RunOf(run).Masks!.TallyRounds);
        return new MaskedTotals { Tally = [.. tallies.Select(tally => new TallyTotal(tally.Name, [.. GetCells(run, tally)]))] };
    }

    private void AppendEntry(Signer signer, ImmutableArray<byte> body, ImmutableArray<byte>? signature)
    {
        var entry = Entry(signer, body, signature);
        State = State.Apply(entry);
        Entries.Add(entry);
        Time += 60_000;
    }

    private LedgerEntry Entry(Signer signer, ImmutableArray<byte> body, ImmutableArray<byte>? signature) =>
        Entry(State.Head, Time, signer, body, Coordinator, signature);
}
