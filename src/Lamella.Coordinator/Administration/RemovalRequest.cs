namespace Lamella.Coordinator;

/// <summary>Requests that a site is revoked.</summary>
/// <param name="Reason">Why; the site receives this text.</param>
internal sealed record RemovalRequest(string Site, string Reason);
