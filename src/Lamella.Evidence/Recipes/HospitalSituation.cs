namespace Lamella.Evidence;

/// <summary>What a hospital's ledger and its last roll call add to a study's protocol. An empty one assumes the least.</summary>
internal sealed record HospitalSituation
{
    /// <summary>Gets the hospitals whose keys it has confirmed.</summary>
    public ImmutableArray<SiteId> Confirmed { get; init; } = [];

    /// <summary>Gets the most attempts that it takes part in: those so far and, in an open study, that of a new approval.</summary>
    public int Attempts { get; init; } = 1;

    public bool HasEnded { get; init; }

    /// <inheritdoc cref="DossierHistory.StudiesWithoutNoise"/>
    public ImmutableArray<string> StudiesWithoutNoise { get; init; } = [];

    /// <summary>Gets the other studies whose sums differ from this one's by the hospital's patients.</summary>
    public ImmutableArray<NeighbouringStudy> Neighbours { get; init; } = [];

    /// <summary>Gets the two protections as the researcher sees them; empty where she has no choice.</summary>
    public ImmutableArray<ProtectionChoice> Protections { get; init; } = [];

    /// <summary>Gets whether differential privacy could replace masked sums here, in sentences; null if it is no option.</summary>
    public string? Alternative { get; init; }

    /// <summary>Gets whether the totals will be exact; null before a check with a cohort, and unless the protocol permits it.</summary>
    public TotalsForecast? Totals { get; init; }
}

/// <param name="Others">The further hospitals that train in only one of the two studies.</param>
/// <param name="HasTrained">Whether the hospital trained in that study, and not in this one.</param>
internal sealed record NeighbouringStudy(string Name, ImmutableArray<SiteId> Others, bool HasTrained);
