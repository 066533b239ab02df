namespace Lamella.Site;

/// <summary>Requests the deletion of an ended study's data at the site.</summary>
/// <param name="Study">The study's hash.</param>
internal sealed record PurgeRequest(string Study);
