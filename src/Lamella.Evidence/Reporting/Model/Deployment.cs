namespace Lamella.Evidence;

/// <summary>Where and by whom a deployed study was run.</summary>
internal sealed record Deployment
{
    /// <summary>Gets the name of the federation.</summary>
    public required string Federation { get; init; }

    /// <summary>Gets the last entry of the ledger that the report was made from.</summary>
    public required Head Head { get; init; }

    /// <summary>Gets the SHA-256 of the coordinator's key, in hex.</summary>
    public required string CoordinatorKey { get; init; }

    /// <summary>Gets a value indicating whether the ledger's signatures prove who signed. Those of simulations do not.</summary>
    public required bool ProvesIdentity { get; init; }

    /// <summary>Gets the sites' answers to the study, in site-id order.</summary>
    public required ImmutableArray<SiteConsent> Consents { get; init; }

    /// <summary>Gets how many models each site has tested, in site-id order.</summary>
    public required ImmutableArray<SiteScoringStatus> ScoringStatuses { get; init; }

    /// <summary>Gets the entry that contains the protocol.</summary>
    internal (long Entry, string Date) Proposal { get; init; }
}
