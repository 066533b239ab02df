namespace Lamella.Evidence;

/// <summary>What a hospital's ledger and its last roll call add to a study's protocol. An empty one assumes the least.</summary>
internal sealed record HospitalSituation
{
    /// <summary>Gets the hospitals whose keys it has confirmed.</summary>
    public ImmutableArray<SiteId> Confirmed { get; init; } = [];

    /// <summary>Gets an upper bound of the attempts of this study that it has entered.</summary>
    public int Attempts { get; init; }

    /// <summary>Gets the other studies whose sums differ from this one's by the hospital's patients.</summary>
    public ImmutableArray<NeighbouringStudy> Neighbours { get; init; } = [];

    /// <summary>Gets the two protections as the researcher sees them; empty where she has no choice.</summary>
    public ImmutableArray<ProtectionChoice> Protections { get; init; } = [];

    /// <summary>Gets whether differential privacy could replace masked sums here, in sentences; null if it is no option.</summary>
    public string? Alternative { get; init; }
}

/// <param name="Others">The further hospitals that train in only one of the two studies.</param>
internal sealed record NeighbouringStudy(string Name, ImmutableArray<SiteId> Others);
