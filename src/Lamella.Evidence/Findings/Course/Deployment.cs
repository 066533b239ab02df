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
    public required long ProposalEntry { get; init; }

    /// <summary>Gets the date of that entry.</summary>
    public required string ProposalDate { get; init; }
}

/// <summary>A site's answer to a study.</summary>
/// <param name="By">Who gave it; empty without an answer.</param>
/// <param name="Role">That person's role; empty if not stated.</param>
/// <param name="When">The date; empty without an answer.</param>
/// <param name="Key">The first digits of the site key's hash; empty if the site never joined.</param>
internal sealed record SiteConsent(SiteId Site, string Answer, string By, string Role, string When, string Key);

/// <summary>How many models of a deployed study a site has tested.</summary>
/// <param name="ReportedModels">Models with signed scores.</param>
/// <param name="RequestedModels">Models to test so far.</param>
/// <param name="Withheld">Why metrics are withheld; empty if they are not.</param>
internal sealed record SiteScoringStatus(SiteId Site, int ReportedModels, int RequestedModels, string Withheld);
