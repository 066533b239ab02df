namespace Lamella.Federation;

/// <summary>An attempt of a masked study begins, and ends the one before. It fixes sites, patients, keys and secret weights.</summary>
/// <param name="Attempt">Its number, from 1.</param>
/// <param name="Sites">The sites that every round needs, in site-id order.</param>
/// <param name="Reason">Why the attempt before has ended; empty for the first.</param>
internal sealed record AttemptOpened(string Study, int Attempt, ImmutableArray<SiteId> Sites, string Reason) : LedgerEvent;

/// <summary>A site takes part in an attempt, with a fresh key for its masks.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="PublicKey">See <see cref="MaskKey.PublicKey"/>.</param>
internal sealed record MaskKeyOffered(SiteId Site, long Number, Head Seen, string Study, int Attempt, string PublicKey)
    : SiteStatement(Site, Number, Seen);

/// <summary>A run abandons its open round and enters the study's attempt. A regression starts again; other models continue.</summary>
internal sealed record RunRestarted(RunId Run, int Attempt) : LedgerEvent, IRunEvent;

/// <summary>What the sum of a masked round tells besides the next model.</summary>
internal sealed record MaskedTotals
{
    /// <summary>Gets the mean training loss; null if no site sent one.</summary>
    public double? Loss { get; init; }

    /// <summary>Gets the mean validation loss of the base model; null if no site sent one.</summary>
    public double? HoldoutLoss { get; init; }

    /// <summary>Gets the clinical columns that too few patients have; null unless the round counted codes.</summary>
    public ImmutableArray<string>? Dropped { get; init; }

    /// <summary>Gets the table of the patients of all hospitals; null unless the round counted codes.</summary>
    public ImmutableArray<TableRowSummary>? Patients { get; init; }

    /// <summary>Gets whether all fits of a perturbed regression have ended; null (and not written) if not.</summary>
    public bool? IsConverged { get; init; }

    /// <summary>Gets the totals of a round of the tally; null in other rounds.</summary>
    public ImmutableArray<TallyTotal>? Tally { get; init; }
}
