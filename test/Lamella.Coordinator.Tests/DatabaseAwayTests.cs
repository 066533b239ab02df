namespace Lamella.Coordinator.Tests;

/// <summary>A store that can neither be written nor read for a while, as a database that restarts.</summary>
public sealed class DatabaseAwayTests : FolderTests, IEventStore, IJobRunner, ISiteConnections
{
    private static readonly SiteId A = new("a"), B = new("b");

    private readonly SqliteEventStore store;
    private FederationCoordinator coordinator;
    private readonly List<(SiteId Site, long Index)> sent = [];
    private bool isAway, isReadAway;
    private int flushes;

    public DatabaseAwayTests()
    {
        store = new SqliteEventStore(PathOf("ledger.db"));
        coordinator = Start();
        coordinator.Enrol(A, SimulatedSignatures.SignerOf("a").PublicKey);
    }

    long IEventStore.Count => store.Count;

    [Fact]
    public void A_coordinator_stands_still_while_its_database_is_away_and_goes_on_by_itself()
    {
        coordinator.OnSiteConnected(A, Head.Empty);
        isAway = true;
        Assert.ThrowsCode(ErrorCodes.StorageUnavailable, () => coordinator.Enrol(B, "key"));
        coordinator.Receive(new SiteReport(A, coordinator.State.Head, null));
        Assert.Equal(ErrorCodes.StorageUnavailable, coordinator.Paused?.Code);
        coordinator.Tick();
        Assert.Equal(2, store.Count);

        isAway = false;
        coordinator.Tick();
        Assert.Null(coordinator.Paused);
        var recovered = Assert.IsType<StorageRecovered>(EventEncoding.Decode(store.Read(2).Single().Body.AsSpan()));
        Assert.Equal(ErrorCodes.StorageUnavailable, recovered.Code);
        Assert.Equal([(A, 0L), (A, 1L), (A, 2L)], sent);
        coordinator.Enrol(B, "key");
        Assert.Null(LedgerAudit.Run(store.Read(0)).Flaw);
    }

    [Fact]
    public void What_could_not_be_read_for_a_site_is_sent_when_the_database_is_back()
    {
        // A restarted coordinator has no entries in memory.
        coordinator = Start();
        isReadAway = true;
        coordinator.OnSiteConnected(A, Head.Empty);
        Assert.Equal(ErrorCodes.StorageUnavailable, coordinator.Paused?.Code);
        Assert.Empty(sent);
        isReadAway = false;
        coordinator.Tick();
        Assert.Null(coordinator.Paused);
        Assert.Equal([(A, 0L), (A, 1L), (A, 2L)], sent);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Statements_that_wait_together_are_stored_in_one_flush_and_answered_by_its_outcome(bool fails)
    {
        coordinator.Enrol(B, SimulatedSignatures.SignerOf("b").PublicKey);
        using var busy = new ManualResetEventSlim();
        await using var mailbox = new Mailbox(fault => Assert.Fail(fault.Message));
        var inputs = new WaitingInputs(coordinator, mailbox, fault => Assert.Fail(fault.Message));
        (isAway, flushes) = (fails, 0);
        mailbox.Post(busy.Wait);

        // Each site's invalid statement is recorded, but only once.
        var replies = new[] { A, B, A }.Select(site => inputs.AskAsync(c => c.Receive(site, new byte[1], new byte[1]))).ToList();
        busy.Set();

        var kind = fails ? StatementReplyKind.RetryLater : StatementReplyKind.Rejected;
        Assert.All(await Task.WhenAll(replies), reply => Assert.Equal(kind, reply.Kind));
        Assert.Equal((1, fails ? 3 : 5), (flushes, store.Count));
        Assert.Equal(store.Count - 1, coordinator.State.Head.Index);
    }

    [Fact]
    public async Task An_input_that_finds_the_database_away_does_not_lose_those_behind_it()
    {
        using var busy = new ManualResetEventSlim();
        await using var mailbox = new Mailbox(fault => Assert.Fail(fault.Message));
        var inputs = new WaitingInputs(coordinator, mailbox, fault => Assert.Fail(fault.Message));
        var hasRun = false;
        isReadAway = true;
        mailbox.Post(busy.Wait);
        inputs.Add(c => c.Receive(new SiteReport(A, c.State.Head, null)));
        inputs.Add(_ => hasRun = true);
        var reply = inputs.AskAsync(c => c.Receive(A, new byte[1], new byte[1]));
        busy.Set();

        Assert.Equal(ErrorCodes.StorageUnavailable, (await reply).Code);
        Assert.True(hasRun);
    }

    void IEventStore.Append(IReadOnlyList<LedgerEntry> entries)
    {
        flushes++;
        Reach(isAway);
        store.Append(entries);
    }

    IEnumerable<LedgerEntry> IEventStore.Read(long from, int maxCount)
    {
        Reach(isAway || isReadAway);
        return store.Read(from, maxCount);
    }

    void IJobRunner.Start(CoordinatorJob job, RunPlan plan, RunState run) => throw new InvalidOperationException("No run is asked for.");

    void ISiteConnections.Send(SiteId site, IReadOnlyList<LedgerEntry> entries) => sent.AddRange(entries.Select(e => (site, e.Index)));

    public override void Dispose()
    {
        store.Dispose();
        base.Dispose();
    }

    private FederationCoordinator Start() => new(new CoordinatorDependencies
    {
        Federation = "test",
        Store = this,
        Blobs = new FileBlobStore(PathOf("blobs")),
        Signer = SimulatedSignatures.SignerOf("coordinator"),
        Scheme = SimulatedSignatures.Scheme,
        Jobs = this,
        Connections = this,
        Time = TimeProvider.System,
    });

    private static void Reach(bool isAway)
    {
        if (isAway)
            throw new LamellaException(ErrorCodes.StorageUnavailable, "The database is away.", "Wait.");
    }
}
