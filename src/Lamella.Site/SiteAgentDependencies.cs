namespace Lamella.Site;

/// <summary>Contains the parts of a site agent; its host provides them.</summary>
internal sealed record SiteAgentDependencies
{
    public required SiteId Site { get; init; }

    /// <summary>Gets the site's key, which never leaves it.</summary>
    public required ISigner Signer { get; init; }

    public required LedgerOwner Coordinator { get; init; }

    /// <summary>Gets the store of the site's copy of the ledger.</summary>
    public required IEventStore LedgerStore { get; init; }

    /// <summary>Gets the store of unsent statements.</summary>
    public required IOutbox Outbox { get; init; }

    /// <summary>Gets whether the site scores models after a run.</summary>
    public bool ScoresModels { get; init; }

    /// <summary>Gets the hospital's policy; null allows everything.</summary>
    public IWorkPolicy? Policy { get; init; }

    /// <summary>Gets the mask keys of the site's pipeline; null at a stopped site, which enters no attempt.</summary>
    public SiteMasks? Masks { get; init; }

    /// <summary>Gets the privacy budget of the site's pipeline, which catches up from the ledger; null for none.</summary>
    public PrivacyBudget? Budget { get; init; }

    public required ICoordinatorConnection Connection { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>Gets the site's own clock, in milliseconds since 1970 UTC.</summary>
    internal long Now() => Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Gets the function that adds to an order what a simulation's other ledgers say.</summary>
    internal Func<RoundOrder, RoundOrder> AmendOrder { get; init; } = order => order;
}
