namespace Lamella.Evidence;

/// <summary>A site's answer to a study.</summary>
/// <param name="By">Who gave it; empty without an answer.</param>
/// <param name="Role">That person's role; empty if not stated.</param>
/// <param name="When">The date; empty without an answer.</param>
/// <param name="Key">The first digits of the site key's hash; empty if the site never joined.</param>
internal sealed record SiteConsent(SiteId Site, string Answer, string By, string Role, string When, string Key);
