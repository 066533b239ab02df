namespace Lamella.Federation;

/// <summary>
/// Verifies a whole ledger: chain, signatures, signed heads and rules. Works in chunks with three passes: bodies and hashes on all cores,
/// positions and keys in order, then signatures on all cores beside the fold. Always reports the first invalid entry.
/// </summary>
internal static class LedgerAudit
{
    private const int Chunk = 4096;

    /// <summary>Verifies entries from the first one on.</summary>
    public static LedgerAuditResult Run(IEnumerable<LedgerEntry> entries)
    {
        var verifier = new LedgerVerifier();
        var (state, last) = (FederationState.Empty, Verdict(verifier, FederationState.Empty, null));
        foreach (var chunk in entries.Chunk(Chunk))
        {
            var read = new DecodedEntry[chunk.Length];
            ParallelEnumerable.Range(0, chunk.Length).ForAll(i => read[i] = Decode(chunk[i]));

            var keys = new (ISignatureScheme Scheme, string Key)[chunk.Length];
            var before = verifier.Sites;
            var (good, flaw) = InOrder(verifier, read, keys);

            // The fold needs no signatures, so it runs beside their verification, as item -1; items are dealt one by one to keep all cores
            // busy.
            var (start, wrong, folded) = (state, new LedgerFlawException?[good], (State: state, Good: 0, Flaw: (LedgerFlawException?)null));
            Enumerable.Range(-1, good + 1).AsParallel().ForAll(i =>
            {
                if (i < 0)
                    folded = Fold(start, read.AsSpan(0, wrong.Length));
                else
                    wrong[i] = Try(() => LedgerVerifier.VerifySignature(read[i].Entry, read[i].Content, keys[i]));
            });
            var unsigned = Array.FindIndex(wrong, w => w is not null);
            if (unsigned >= 0)
                (good, flaw, folded) = (unsigned, wrong[unsigned], Fold(start, read.AsSpan(0, unsigned)));
            if (folded.Flaw is not null)
                (good, flaw) = (folded.Good, folded.Flaw);
            state = folded.State;

            last = Verdict(verifier, state, flaw);
            if (flaw is not null)
                return last with { Sites = Replay(before, read.AsSpan(0, good)) };
        }

        return last;
    }

    private static (int Good, LedgerFlawException? Flaw) InOrder(LedgerVerifier verifier, DecodedEntry[] read,
        (ISignatureScheme Scheme, string Key)[] keys)
    {
        for (var i = 0; i < read.Length; i++)
        {
            var r = read[i];
            var flaw = Try(() => verifier.VerifyLink(r.Entry)) ?? r.Flaw ?? Try(() => verifier.VerifyOrder(r.Entry, r.Event!));
            if (flaw is not null)
                return (i, flaw);
            keys[i] = verifier.KeyOf(r.Entry, r.Event!);
            verifier.Accept(r.Entry, r.Event!);
        }

        return (read.Length, null);
    }

    private static DecodedEntry Decode(LedgerEntry entry)
    {
        var content = entry.ContentHash;
        if (Try(() => LedgerVerifier.VerifyHash(entry, content)) is { } changed)
            return new DecodedEntry(entry, content, null, changed);
        try
        {
            return new DecodedEntry(entry, content, EventEncoding.DecodeWithProtocol(entry.Body.AsSpan()), null);
        }
        catch (LamellaException fault)
        {
            return new DecodedEntry(entry, content, null,
                new LedgerFlawException(entry.Index, LedgerFlaw.Unreadable, fault.Fault.TrimEnd('.')));
        }
    }

    /// <summary>Gets the state after the entries, or before the first one that breaks the rules.</summary>
    private static (FederationState State, int Good, LedgerFlawException? Flaw) Fold(FederationState state, ReadOnlySpan<DecodedEntry> read)
    {
        for (var i = 0; i < read.Length; i++)
        {
            try
            {
                state = state.Apply(read[i].Event!, read[i].Entry.Time, read[i].Entry.ToHead());
            }
            catch (Exception fault) when (fault is LamellaException or OverflowException)
            {
                var why = ((fault as LamellaException)?.Fault ?? fault.Message).TrimEnd('.');
                return (state, i, new LedgerFlawException(read[i].Entry.Index, LedgerFlaw.AgainstTheRules, $"it breaks the rules: {why}"));
            }
        }

        return (state, read.Length, null);
    }

    private static LedgerFlawException? Try(Action check)
    {
        try
        {
            check();
            return null;
        }
        catch (LedgerFlawException flaw)
        {
            return flaw;
        }
    }

    /// <summary>Gets the sites' statements before the flaw, because the verifier may have accepted positions beyond it.</summary>
    private static ImmutableSortedDictionary<SiteId, SiteLedgerState> Replay(ImmutableSortedDictionary<SiteId, SiteLedgerState> sites,
        ReadOnlySpan<DecodedEntry> good)
    {
        foreach (var read in good)
            sites = SiteLedgerState.Apply(sites, read.Event!);
        return sites;
    }

    private static LedgerAuditResult Verdict(LedgerVerifier verifier, FederationState state, LedgerFlawException? flaw) =>
        new(state.Head, verifier.Scheme?.Name ?? "", verifier.Scheme?.ProvesIdentity ?? false, verifier.Sites, state, flaw);

    private sealed record DecodedEntry(LedgerEntry Entry, string Content, LedgerEvent? Event, LedgerFlawException? Flaw);
}
