namespace Lamella.Federation;

/// <summary>A person at a site that trained lets another hospital receive the study's models, to test them without the agreement.</summary>
internal sealed record RecipientApproved(SiteId Site, long Number, Head Seen, string Study, SiteId Recipient, string Approver)
    : SiteStatement(Site, Number, Seen);
