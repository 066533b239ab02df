namespace Lamella.Federation;

/// <summary>R1: a round starts from the current model.</summary>
/// <param name="Round">The round: training rounds from 1, preparation rounds up to 0.</param>
/// <param name="Kind">The requested work.</param>
/// <param name="Model">Blob of the base model.</param>
/// <param name="ServerState">Blobs of the server state.</param>
/// <param name="Heads">
/// The heads that sites have signed, in site-id order: a site sees whether another one was shown a different history.
/// </param>
internal sealed record RoundOpened(RunId Run, int Round, RoundKind Kind, string Model, ImmutableArray<string> ServerState,
    ImmutableArray<SiteHead> Heads) : LedgerEvent, IRunEvent;

/// <summary>A head a site has signed.</summary>
internal sealed record SiteHead(SiteId Site, Head Head);

/// <summary>R2: the sites invited to the round, and the excluded ones with the reason.</summary>
/// <param name="Excluded">Sites of the study that may not take part, in site-id order.</param>
internal sealed record SitesSelected(RunId Run, int Round, ImmutableArray<SiteId> Invited, ImmutableArray<ExcludedSite> Excluded)
    : LedgerEvent, IRunEvent;

/// <param name="Reason">Why.</param>
internal sealed record ExcludedSite(SiteId Site, string Reason);

/// <summary>R3: the round's files are ready; invited sites may start.</summary>
/// <param name="Bytes">Length of the model file.</param>
internal sealed record ModelPublished(RunId Run, int Round, long Bytes) : LedgerEvent, IRunEvent;

/// <summary>R4: a site reported its first step.</summary>
internal sealed record SiteStarted(RunId Run, int Round, SiteId Site) : LedgerEvent, IRunEvent;

/// <summary>A site makes no progress; its runs wait for it until their deadline.</summary>
/// <param name="Reason">How long it was silent, compared with its usual pace.</param>
internal sealed record SiteSuspected(SiteId Site, string Reason) : LedgerEvent;

/// <summary>A suspected site is active again.</summary>
internal sealed record SiteReturned(SiteId Site) : LedgerEvent;

/// <summary>R5: an update is valid and will be aggregated when the round closes.</summary>
/// <param name="Update">Blob of the update.</param>
/// <param name="Norm">0, because masks hide it. Retired studies have the Euclidean norm of the delta.</param>
internal sealed record UpdateAccepted(RunId Run, int Round, SiteId Site, string Update, double Norm) : LedgerEvent, IRunEvent;

/// <summary>R5: an update was rejected.</summary>
/// <param name="Update">Blob of the update.</param>
/// <param name="Code">Stable code.</param>
/// <param name="Reason">What was wrong.</param>
internal sealed record UpdateRejected(RunId Run, int Round, SiteId Site, string Update, string Code, string Reason)
    : LedgerEvent, IRunEvent;

/// <summary>An update arrived after its round had closed.</summary>
/// <param name="Round">The round it was made for.</param>
/// <param name="Update">Blob of the update.</param>
/// <param name="Use">What happens to it.</param>
/// <param name="Norm">0; in retired studies, the norm of a delta that was read.</param>
/// <param name="Reason">Reason why it was set aside; empty if used.</param>
internal sealed record UpdateLate(RunId Run, int Round, SiteId Site, string Update, LateUse Use, double Norm, string Reason)
    : LedgerEvent, IRunEvent;

/// <summary>What happens to a late update.</summary>
internal enum LateUse
{
    /// <summary>It was aggregated in the next round that closed; only in retired studies.</summary>
    NextRound,

    /// <summary>It is recorded and not aggregated.</summary>
    SetAside,
}

/// <summary>R4: a site was excluded from the round: its approval expired or was revoked, or its identity was revoked.</summary>
/// <param name="Reason">Why.</param>
internal sealed record SiteExcluded(RunId Run, int Round, SiteId Site, string Reason) : LedgerEvent, IRunEvent;

/// <summary>R6: the round is closed.</summary>
/// <param name="Result">Complete, or without some sites.</param>
/// <param name="Contributions">The aggregated updates, in site-id order.</param>
internal sealed record RoundClosed(RunId Run, int Round, RoundResult Result, ImmutableArray<CountedUpdate> Contributions)
    : LedgerEvent, IRunEvent;

/// <summary>An aggregated update.</summary>
/// <param name="Round">The round it was made for.</param>
/// <param name="Update">Blob of the update.</param>
/// <param name="Samples">Its training patients.</param>
/// <param name="Weight">1; in retired studies, less for a late one.</param>
internal sealed record CountedUpdate(SiteId Site, int Round, string Update, long Samples, double Weight);

/// <summary>R7: the next model is ready.</summary>
/// <param name="Model">Blob of the next model.</param>
/// <param name="ServerState">Blobs of the next server state.</param>
/// <param name="Aggregates">Blob of the totals; preparation rounds only.</param>
internal sealed record RoundAggregated(RunId Run, int Round, string Model, ImmutableArray<string> ServerState, string? Aggregates)
    : LedgerEvent, IRunEvent
{
    /// <summary>Gets what else the sum of the round tells; null in retired studies without masks.</summary>
    public MaskedTotals? Totals { get; init; }
}

/// <summary>R8: the round is complete.</summary>
internal sealed record RoundRecorded(RunId Run, int Round) : LedgerEvent, IRunEvent;
