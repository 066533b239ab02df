namespace Lamella.Site;

/// <summary>
/// Manages a site's full copy of the ledger. Each entry is verified, including signatures and rules, and compared with the heads that other
/// sites have signed, so a rewritten or forked history is detected. Entries are stored durably before the site signs anything that names
/// them; the coordinator sends lost ones again.
/// </summary>
internal sealed class LedgerCopy
{
    /// <summary>Maximum number of entries in memory before they are stored, apart from those of one message.</summary>
    private const int MaxPending = 256;

    private readonly IEventStore store;
    private readonly List<LedgerEntry> pending = [];
    private readonly LedgerOwner owner;
    private readonly SiteId site;
    private readonly string publicKey;
    private readonly LedgerVerifier verifier = new();
    private long shown = -1;

    /// <summary>Opens and verifies the stored copy.</summary>
    public LedgerCopy(IEventStore store, LedgerOwner owner, SiteId site, string publicKey)
    {
        (this.store, this.owner, this.site, this.publicKey) = (store, owner, site, publicKey);
        foreach (var entry in store.Read(0))
            State = Next(State, entry, EventEncoding.DecodeEntry(entry));
    }

    /// <summary>
    /// Gets whether entries are missing before one that the coordinator has shown. No work starts until they arrive, because they may
    /// change everything.
    /// </summary>
    public bool IsBehind => State.Head.Index < shown;

    /// <summary>Gets the state of the federation according to this copy.</summary>
    public FederationState State { get; private set; } = FederationState.Empty;

    /// <summary>Accepts entries: compares known ones, verifies and adds the next ones, and ignores those after a gap.</summary>
    /// <returns>The new events, in order.</returns>
    /// <exception cref="LamellaException">The entries are invalid or contradict this copy; none of them is added.</exception>
    public IReadOnlyList<LedgerEvent> Accept(IReadOnlyList<LedgerEntry> entries)
    {
        if (pending.Count >= MaxPending)
            Commit();
        var (news, kept, state) = (new List<LedgerEvent>(), new List<LedgerEntry>(), State);
        verifier.AcceptAtomically(() =>
        {
            foreach (var entry in entries)
            {
                shown = entry.Index;
                if (entry.Index <= state.Head.Index)
                {
                    if (verifier.GetHashAt(entry.Index) != entry.Hash)
                        throw Forked(entry.Index, "the coordinator now sends a different entry");
                    continue;
                }

                if (entry.Index > state.Head.Index + 1)
                    continue;
                var e = EventEncoding.DecodeEntry(entry);
                // A8 verify the copy
                state = Next(state, entry, e);
                kept.Add(entry);
                news.Add(e);
            }
        });
        pending.AddRange(kept);
        State = state;
        return news;
    }

    /// <summary>Stores all accepted entries durably.</summary>
    /// <exception cref="LamellaException">The disk is full; the next call tries again.</exception>
    public void Commit()
    {
        if (pending.Count == 0)
            return;
        store.Append(pending);
        pending.Clear();
    }

    /// <summary>Gets the content hashes of a site's statements from an index on.</summary>
    public IReadOnlySet<string> ContentsOf(SiteId site, long from) =>
        store.Read(from).Concat(pending.Where(e => e.Index >= from)).Where(e => e.Signer.Site == site).Select(e => e.ContentHash)
            .ToHashSet(StringComparer.Ordinal);

    /// <summary>Computes the state after a verified entry.</summary>
    private FederationState Next(FederationState state, LedgerEntry entry, LedgerEvent e)
    {
        verifier.Verify(entry, e);
        if (e is LedgerOpened begun && (begun.Scheme != owner.Scheme || begun.PublicKey != owner.PublicKey))
            throw Forked(entry.Index, "it is not the ledger of the coordinator that this site joined");
        // Whoever has another key under this site's name could approve studies in its name. Earlier keys are the site's own.
        if (e is SiteEnrolled enrolled && enrolled.Site == site && enrolled.PublicKey != publicKey
            && state.Sites.GetValueOrDefault(site)?.PublicKey == publicKey)
            throw Replaced(entry);
        if (e is RoundOpened opened)
        {
            foreach (var seen in opened.Heads.Where(
                h => h.Head.Index <= state.Head.Index && verifier.GetHashAt(h.Head.Index) != h.Head.Hash))
                throw Forked(seen.Head.Index, $"{seen.Site} received a different entry");
        }

        var next = state.Apply(e, entry.Time, entry.ToHead());
        verifier.Accept(entry, e);
        return next;
    }

    private LamellaException Replaced(LedgerEntry entry) => new(
        ErrorCodes.SiteReplaced, $"{SiteState.DescribeReplacement(site, entry.Time)} This site has stopped.",
        "If nobody at this hospital moved the site, call the coordinator's administrator now. To return to this machine, get a new join "
            + $"code (./lamella coordinator invite FOLDER {site} --replace), then run: ./lamella site rejoin FOLDER");

    private static LamellaException Forked(long index, string reason) => new(
        ErrorCodes.LedgerForked, $"The ledger has two histories at entry {index}: {reason}.",
        "Stop the studies and compare the copies: ./lamella ledger verify COPY --against OTHER");
}
