namespace Lamella.Commands;

/// <summary>Contains the newest entries of a ledger that match a filter.</summary>
/// <param name="Lines">The entries, newest first.</param>
/// <param name="Next">The index before which the search continues; null at the start of the ledger.</param>
internal sealed record LedgerExcerpt(IReadOnlyList<LedgerLine> Lines, long? Next)
{
    /// <summary>Bounds of one excerpt, so that it takes the same time however long the ledger is.</summary>
    private const int MaxLines = 50, MaxSearched = 20_000, ReadAtOnce = 500;

    /// <summary>Searches a ledger backwards.</summary>
    /// <param name="read">Reads entries from an index on, up to a number.</param>
    /// <param name="before">The index after the first entry to look at.</param>
    /// <param name="study">First digits of a study's hash; null for all.</param>
    /// <param name="site">A site that signed or is mentioned; null for all.</param>
    public static async Task<LedgerExcerpt> FindAsync(Func<long, int, Task<List<LedgerEntry>>> read, long before, string? study,
        string? site)
    {
        var (filter, lines, next) = (new LedgerFilter(null, site, study, 0), new List<LedgerLine>(), before);

        // Most entries of other studies are passed over without parsing.
        var digits = Encoding.UTF8.GetBytes(study?.ToLowerInvariant() ?? "");
        while (next > 0 && before - next < MaxSearched && lines.Count < MaxLines)
        {
            var from = Math.Max(0, next - ReadAtOnce);
            foreach (var entry in Enumerable.Reverse(await read(from, (int)(next - from))).TakeWhile(_ => lines.Count < MaxLines))
            {
                next = entry.Index;
                if (entry.Body.AsSpan().IndexOf(digits) >= 0 && filter.Matches(entry, LedgerLine.ParseBody(entry)))
                    lines.Add(LedgerLine.Of(entry));
            }
        }

        return new LedgerExcerpt(lines, next > 0 ? next : null);
    }
}
