namespace Lamella.Federation;

/// <summary>Replaces a coordinator's event in a skipped study. It is never written.</summary>
internal sealed record SkippedEvent(string Study) : LedgerEvent;

/// <summary>Replaces a statement in a skipped study; its number and head are still verified. It is never written.</summary>
internal sealed record SkippedStatement(SiteId Site, long Number, Head Seen, string Study) : SiteStatement(Site, Number, Seen);

/// <summary>
/// Decides which entries a site skips: those of a study that does not name the site, from the first one that this program cannot read.
/// </summary>
internal static class SkippedEntries
{
    /// <summary>Gets an entry's event, or its replacement.</summary>
    public static LedgerEvent Read(FederationState state, LedgerEntry entry, SiteId reader)
    {
        if (!state.SkippedStudies.IsEmpty && Replace(entry, reader, e => state.SkippedStudies.Contains(e.StudyHash!)) is { } further)
            return further;
        try
        {
            return EventEncoding.DecodeEntry(entry);
        }
        catch (LamellaException) when (Replace(entry, reader, e => SitesOf(state, e)?.Contains(reader) is false) is { } first)
        {
            return first;
        }
    }

    private static IEnumerable<SiteId>? SitesOf(FederationState state, EventEnvelope e) =>
        state.FindSites(e.StudyHash!) ?? e.FindProposedSites();

    private static LedgerEvent? Replace(LedgerEntry entry, SiteId reader, Func<EventEnvelope, bool> isSkipped)
    {
        if (EventEnvelope.Read(entry.Body.AsSpan()) is not { StudyHash: { } study } envelope || !isSkipped(envelope))
            return null;
        if (entry.Signer.Site is null)
            return new SkippedEvent(study);
        return envelope is { Site: { } site, Number: { } number, Seen: { } seen } && site != reader
            ? new SkippedStatement(site, number, seen, study) : null;
    }
}
