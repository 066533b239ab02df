namespace Lamella.Federation;

/// <summary>Compares two copies of a ledger by their hashes; verify both first.</summary>
/// <param name="Kind">The relation.</param>
/// <param name="Common">Number of identical entries at the start.</param>
/// <param name="More">Additional entries of the longer copy; 0 if they differ.</param>
/// <param name="First">Hash in the first copy where they differ; otherwise null.</param>
/// <param name="Second">Hash in the second copy there; otherwise null.</param>
internal sealed record LedgerComparison(LedgerRelation Kind, long Common, long More, string? First, string? Second)
{
    /// <summary>Compares two copies, reading each once.</summary>
    public static LedgerComparison Compare(IEnumerable<LedgerEntry> first, IEnumerable<LedgerEntry> second)
    {
        using var a = first.GetEnumerator();
        using var b = second.GetEnumerator();
        var common = 0L;
        while (true)
        {
            var (hasA, hasB) = (a.MoveNext(), b.MoveNext());
            if (!hasA || !hasB)
            {
                var kind = hasA ? LedgerRelation.SecondIsShorter : hasB ? LedgerRelation.FirstIsShorter : LedgerRelation.Same;
                return new LedgerComparison(kind, common, hasA ? Rest(a) : hasB ? Rest(b) : 0, null, null);
            }

            if (a.Current.Hash != b.Current.Hash)
                return new LedgerComparison(LedgerRelation.Fork, common, 0, a.Current.Hash, b.Current.Hash);
            common++;
        }
    }

    private static long Rest(IEnumerator<LedgerEntry> entries)
    {
        var count = 1L;
        while (entries.MoveNext())
            count++;
        return count;
    }
}
