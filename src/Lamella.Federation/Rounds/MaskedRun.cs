namespace Lamella.Federation;

/// <summary>What the masked sums of an open run have given, and the attempt that they belong to.</summary>
/// <param name="Attempt">The attempt in which its rounds take place.</param>
internal sealed record MaskedRun(int Attempt)
{
    /// <summary>Gets the first model and server state of a regression, to which a new attempt returns; empty for other models.</summary>
    public ImmutableArray<string> FirstFiles { get; init; } = [];

    /// <summary>Gets the clinical columns that the attempt has dropped.</summary>
    public ImmutableArray<string> Dropped { get; init; } = [];

    /// <summary>Gets the totals of the attempt's rounds of the tally.</summary>
    internal ImmutableArray<TallyTotal> Tally { get; init; } = [];

    /// <summary>Gets the number of these rounds.</summary>
    internal int TallyRounds { get; init; }

    /// <summary>Gets whether a round of the tally, in any attempt, lacked a site that trains.</summary>
    internal bool TallyLackedSite { get; init; }

    /// <summary>Gets the sites whose files the attempt's tally has summed.</summary>
    internal ImmutableArray<SiteId> Summed { get; init; } = [];

    /// <summary>Gets the sites whose patients are in the totals; the others added only noise.</summary>
    internal ImmutableArray<SiteId> Tallied { get; init; } = [];

    /// <summary>Gets the sites whose patients are in exact totals of any attempt.</summary>
    internal ImmutableHashSet<SiteId> CountedExactly { get; init; } = [];

    /// <summary>Gets the last round of this attempt whose step the sites repeat; null for none.</summary>
    public RoundState? Previous { get; init; }

    /// <summary>Gets whether the run needs no further round, because all fits have ended.</summary>
    public bool IsConverged { get; init; }

    /// <summary>Gets the blob with the fits of a cross-validation, once the run has ended; null otherwise.</summary>
    public string? Fits { get; init; }

    /// <summary>Gets the round after which a network continues when codes have been counted again.</summary>
    internal int ContinuesAfter { get; init; }

    /// <summary>Gets the highest round of earlier attempts, about which a site may still make a late statement.</summary>
    internal int HighestRound { get; init; } = int.MinValue;

    /// <summary>Gets the state as a site that only tests may know it: without the masked updates of the training.</summary>
    internal MaskedRun ForTester() => Previous?.Kind == RoundKind.Tally ? this : this with { Previous = null };

    /// <summary>Gets the files of <see cref="Previous"/>.</summary>
    public IEnumerable<string> GetPreviousFiles() =>
        Previous is null ? []
        : [.. Previous.Kind == RoundKind.Tally ? [] : Previous.ServerState, .. Previous.Contributions.Select(c => c.Update)];
}
