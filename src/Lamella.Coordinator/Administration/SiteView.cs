namespace Lamella.Coordinator;

/// <summary>Describes a site to the coordinator's administrators.</summary>
/// <param name="Words">Six words that identify the site's key.</param>
/// <param name="Suspicion">Why the site seems to make no progress; null when it does.</param>
/// <param name="Removal">Why the site was revoked; null when it was not.</param>
/// <param name="LastRefusal">Why the coordinator last refused the site since it started; null when it did not.</param>
internal sealed record SiteView(string Site, string Words, bool IsConnected, string? Suspicion, string? Removal, string? LastRefusal);
