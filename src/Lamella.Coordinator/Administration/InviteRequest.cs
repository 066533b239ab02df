namespace Lamella.Coordinator;

/// <summary>Requests a join code.</summary>
/// <param name="Replace">Whether the code may replace a site that has joined under this name.</param>
internal sealed record InviteRequest(string Site, bool Replace = false);
