namespace Lamella.Site;

/// <summary>Lists a site's studies, from the running site or its copy of the ledger.</summary>
internal static class KnownStudies
{
    /// <summary>Gets the studies that have not ended and that the site has approved.</summary>
    public static IEnumerable<StudyProtocol> GetApproved(FederationState state, SiteId site, DateTimeOffset now) =>
        state.Studies.Values.Where(s => state.StatusOf(s).IsOpen()
            && s.GetBlockingReason(state.Sites.GetValueOrDefault(site), now.ToUnixTimeMilliseconds()) is null)
            .Select(s => s.Protocol);

    /// <summary>Gets the studies that have not ended; none before joining.</summary>
    /// <param name="isApproved">Whether to get only those that the site has approved.</param>
    public static async Task<IReadOnlyList<StudyProtocol>> GetAsync(string folder, bool isApproved, CancellationToken cancellation)
    {
        if (!SiteIdentity.Exists(Path.Combine(folder, SiteFolder.IdentityName)))
            return [];
        var place = SiteVerb.Open(folder);
        using var client = new LocalClient(place.Socket, "");
        if (await client.IsRunningAsync(cancellation))
        {
            var status = await client.GetSiteAsync(cancellation);
            return [
                .. status.Studies.Where(s => s.Status.IsOpen() && (!isApproved || s.WhyNot is null))
                    .Select(s => ProtocolEncoding.Decode(Encoding.UTF8.GetBytes(s.Protocol)))];
        }

        if (!File.Exists(place.Ledger))
            return [];
        using var ledger = LedgerSource.Open(place.Ledger);
        var me = SiteIdentity.SiteOf(place.Identity);
        var state = ledger.Aggregate(FederationState.Empty, (s, entry) => s.Apply(entry));
        return isApproved ? [.. GetApproved(state, me, TimeProvider.System.GetUtcNow())]
            : [.. state.Studies.Values.Where(s => s.Protocol.Sites.Any(x => x.Id == me) && state.StatusOf(s).IsOpen())
                .Select(s => s.Protocol)];
    }
}
