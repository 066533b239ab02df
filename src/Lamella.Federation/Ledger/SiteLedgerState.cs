namespace Lamella.Federation;

/// <summary>What a site has signed in a ledger.</summary>
/// <param name="PublicKey">The key of its statements; empty after a revocation.</param>
/// <param name="Statements">Number of its last statement.</param>
/// <param name="Seen">The head in its last statement.</param>
internal sealed record SiteLedgerState(string PublicKey, long Statements, Head Seen)
{
    /// <summary>Gets how often its key has changed; only its people can confirm the changes.</summary>
    public int KeyChanges { get; private init; }

    private string LastKey { get; init; } = "";

    internal static ImmutableSortedDictionary<SiteId, SiteLedgerState> Apply(ImmutableSortedDictionary<SiteId, SiteLedgerState> sites,
        LedgerEvent e) => e switch
        {
            SiteEnrolled enrolled => sites.SetItem(enrolled.Site,
                (sites.GetValueOrDefault(enrolled.Site) ?? new SiteLedgerState("", 0, Head.Empty)).With(enrolled.PublicKey)),
            SiteRemoved removed when sites.TryGetValue(removed.Site, out var voice) =>
                sites.SetItem(removed.Site, voice with { PublicKey = "" }),
            SiteStatement statement =>
                sites.SetItem(statement.Site, sites[statement.Site] with { Statements = statement.Number, Seen = statement.Seen }),
            _ => sites,
        };

    private SiteLedgerState With(string key) =>
        this with { PublicKey = key, LastKey = key, KeyChanges = KeyChanges + (LastKey.Length > 0 && LastKey != key ? 1 : 0) };
}
