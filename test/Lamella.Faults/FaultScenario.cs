namespace Lamella.Faults;

/// <summary>A federation and what happens to it: a pure function of a seed.</summary>
internal sealed record FaultScenario
{
    public required ulong Seed { get; init; }

    /// <summary>The studies; each strategy is one run.</summary>
    public required ImmutableArray<StudyProtocol> Studies { get; init; }

    /// <summary>The sites and their training patients.</summary>
    public required ImmutableSortedDictionary<SiteId, long> Sites { get; init; }

    /// <summary>What happens.</summary>
    public required ImmutableArray<PlannedFault> Faults { get; init; }

    /// <summary>When everything heals.</summary>
    public TimeSpan FaultsEnd { get; init; } = TimeSpan.FromHours(4);

    /// <summary>How long messages still flow after the runs have ended.</summary>
    public TimeSpan Settle { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Gets whether a hospital may leave a study for good, so that a run may fail.</summary>
    public bool CanLoseHospital => Faults.Any(f => f.Kind is FaultKind.ApprovalRevoked or FaultKind.LyingSite or FaultKind.SiteRevoked);

    /// <summary>The same federation with nothing happening to it. Only its models are read, so it stops when its runs end.</summary>
    public FaultScenario Undisturbed() => this with { Faults = [], FaultsEnd = TimeSpan.Zero, Settle = TimeSpan.Zero };
}

/// <summary>Something that happens.</summary>
/// <param name="Kind">What.</param>
/// <param name="Site">To which site, where it is a site's.</param>
/// <param name="At">When.</param>
/// <param name="For">How long.</param>
/// <param name="Step">Which durable write from then on, where a process dies at one; also which lie.</param>
internal sealed record PlannedFault(FaultKind Kind, SiteId Site, TimeSpan At, TimeSpan For, int Step);
