namespace Lamella.Coordinator;

/// <summary>
/// Appends events to the ledger and computes the federation's state. An event is validated and stored together with those that follow from
/// it, in one flush. Nobody receives it before, so a crash cannot undo anything that was acted on.
/// </summary>
/// <param name="store">The ledger's store; the caller disposes it.</param>
/// <param name="signer">The coordinator's key.</param>
/// <param name="initialState">The state before the first entry.</param>
internal sealed class CoordinatorLedger(IEventStore store, ISigner signer, TimeProvider time, FederationState initialState)
{
    /// <summary>Number of the newest entries that stay in memory, because every site needs them.</summary>
    private const int RecentCount = 1024;

    private readonly List<LedgerEntry> recent = [];
    private readonly List<(LedgerEntry Entry, LedgerEvent Event, FederationState State)> batch = [];
    private bool isTogether;
    private long now = time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Gets the state after the last entry; within <see cref="AppendInBatch"/> that entry may not be stored yet.</summary>
    public FederationState State { get; private set; } = initialState;

    /// <summary>Gets or sets the action that receives every event after it is stored, including events of earlier starts.</summary>
    public Action<LedgerEvent, FederationState>? EventAppended { get; set; }

    /// <summary>Replays the stored entries.</summary>
    /// <exception cref="LamellaException">An entry is invalid.</exception>
    public void Replay()
    {
        var verifier = new LedgerVerifier();
        foreach (var entry in store.Read(0))
        {
            var e = EventEncoding.Decode(entry.Body.AsSpan());
            verifier.VerifyAndAccept(entry, e);
            if (e is LedgerOpened opened && opened.PublicKey != signer.PublicKey)
                throw new LamellaException(ErrorCodes.LedgerForked, "The ledger belongs to another key than this coordinator's.",
                    "It is a site's copy, or another coordinator's ledger. Check the folder and the database.");
            State = State.Apply(e, entry.Time, entry.ToHead());
            EventAppended?.Invoke(e, State);
        }
    }

    /// <exception cref="LamellaException">The event breaks the rules, or cannot be read back.</exception>
    public void Append(LedgerEvent e)
    {
        if (EventValidator.GetError(e) is { } wrong)
            throw new LamellaException(ErrorCodes.LedgerBroken, $"An event's {wrong}.", "Correct this value and try again.");
        var body = EventEncoding.Encode(e);
        var (index, at) = (State.Head.Index + 1, Now);
        var hash = LedgerHash.OfEntry(index, State.Head.Hash, at, LedgerHash.OfContent(Signer.Coordinator, body.AsSpan()));
        AppendEntry(
            new LedgerEntry(index, State.Head.Hash, at, Signer.Coordinator, body, hash, [.. signer.Sign(Convert.FromHexString(hash))]), e);
    }

    /// <summary>Appends a site's statement; the caller has checked its signature.</summary>
    public void AppendStatement(SignedStatement statement)
    {
        var (index, at, by) = (State.Head.Index + 1, Now, Signer.Of(statement.Statement.Site));
        var hash = LedgerHash.OfEntry(index, State.Head.Hash, at, LedgerHash.OfContent(by, statement.Body.AsSpan()));
        AppendEntry(new LedgerEntry(index, State.Head.Hash, at, by, statement.Body, hash, statement.Signature), statement.Statement);
    }

    /// <summary>
    /// Stores everything that an action appends in one flush, even if the action throws. Until then nothing that depends on it may be sent.
    /// If storing fails, none of it has happened.
    /// </summary>
    /// <exception cref="LamellaException">The disk is full, or the database is unreachable.</exception>
    public void AppendInBatch(Action action)
    {
        var before = State;
        isTogether = true;
        try
        {
            action();
        }
        finally
        {
            isTogether = false;
            CommitBatch(before);
        }
    }

    /// <summary>Reads entries for a site's copy.</summary>
    public IReadOnlyList<LedgerEntry> Read(long from, int maxCount) =>
        recent.Count > 0 && from >= recent[0].Index && from <= recent[^1].Index && maxCount >= 0
            ? recent.GetRange((int)(from - recent[0].Index), (int)Math.Min(maxCount, recent[^1].Index - from + 1))
            : [.. store.Read(from, maxCount)];

    /// <summary>Gets whether an equal event waits for the flush of <see cref="AppendInBatch"/>.</summary>
    internal bool IsGathered(LedgerEvent e) => batch.Exists(gathered => gathered.Event == e);

    /// <summary>Gets the hash of an entry; null beyond the end. It reads the store, so a heartbeat finds a lost database.</summary>
    public string? GetHashAt(long index) =>
        index < 0 ? LedgerHash.Zero
        : index < store.Count ? store.Read(index, 1).First().Hash
        : index - store.Count < batch.Count ? batch[(int)(index - store.Count)].Entry.Hash
        : null;

    /// <summary>
    /// Gets the time of the next entry, milliseconds since 1970 UTC. It changes only in <see cref="RefreshClock"/>, so that a decision is
    /// still valid when it is stored, and never goes backwards.
    /// </summary>
    public long Now => Math.Max(State.Time, now);

    /// <summary>Updates <see cref="Now"/> from the clock.</summary>
    public void RefreshClock() => now = time.GetUtcNow().ToUnixTimeMilliseconds();

    private void AppendEntry(LedgerEntry entry, LedgerEvent e)
    {
        var before = State;
        State = State.Apply(e, entry.Time, entry.ToHead());
        batch.Add((entry, e, State));
        if (!isTogether)
            CommitBatch(before);
    }

    private void CommitBatch(FederationState before)
    {
        if (batch.Count == 0)
            return;
        var settled = batch.ToList();
        batch.Clear();
        try
        {
            store.Append([.. settled.Select(s => s.Entry)]);
        }
        catch
        {
            State = before;
            throw;
        }

        recent.AddRange(settled.Select(s => s.Entry));
        if (recent.Count > 2 * RecentCount)
            recent.RemoveRange(0, recent.Count - RecentCount);
        foreach (var (_, e, state) in settled)
            EventAppended?.Invoke(e, state);
    }
}
