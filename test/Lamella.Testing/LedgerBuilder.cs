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

    /// <summary>A run begins, and sites are asked for its first round.</summary>
    public void OpenRound(RunId run, params SiteId[] sites)
    {
        var start = CreateBlobName($"{run} 0");
        Append(new RunQueued(run, "Dr Study"));
        Append(new RunOpened(run, start, []));
        Append(new RoundOpened(run, 1, RoundKind.Training, start, [], []));
        Append(new SitesSelected(run, 1, [.. sites], []));
        Append(new ModelPublished(run, 1, 100));
    }

    /// <summary>A run from its beginning to its end, every training site in every round.</summary>
    /// <returns>Blob of its model.</returns>
    public string CompleteRun(RunId run)
    {
        CompleteRounds(run);
        Append(new RunEnded(run, RunStatus.Completed, State.RunOf(run).Model, ""));
        return State.RunOf(run).Model;
    }

    /// <summary>All rounds of a run, which is not ended.</summary>
    public void CompleteRounds(RunId run)
    {
        var study = State.StudyOf(run);
        Append(new RunQueued(run, "Dr Study"));
        Append(new RunOpened(run, CreateBlobName($"{run} 0"), []));
        for (var round = 1; round <= study.Protocol.Training.Rounds; round++)
        {
            var start = State.RunOf(run).Model;
            Append(new RoundOpened(run, round, RoundKind.Training, start, [], []));
            Append(new SitesSelected(run, round, study.TrainingSites, []));
            Append(new ModelPublished(run, round, 400_000));
            foreach (var site in study.TrainingSites)
                Update(run, round, start, site);
            Append(new RoundClosed(run, round, RoundResult.Complete,
                [.. study.TrainingSites.Select(s => new CountedUpdate(s, round, CreateBlobName($"{run} {round} {s}"), SamplesOf(s), 1))]));
            Append(new RoundAggregated(run, round, CreateBlobName($"{run} {round}"), [], null));
            Append(new RoundRecorded(run, round));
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

    private void Update(RunId run, int round, string start, SiteId site)
    {
        var update = CreateBlobName($"{run} {round} {site}");
        var loss = 0.3 + (0.4 * Math.Exp(-round)) + (0.01 * (run.Seed % 5));
        AppendStatement(site, (number, seen) => new UpdateSubmitted(site, number, seen, run, round, start, update, 400_000, SamplesOf(site),
            20 * (round - 1), 20, loss, null, 0, 400_000));
        Append(new UpdateAccepted(run, round, site, update, 1));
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
