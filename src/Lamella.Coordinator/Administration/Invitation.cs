namespace Lamella.Coordinator;

/// <summary>A join code for a site.</summary>
/// <param name="Hours">How long the code is valid.</param>
internal sealed record Invitation(string Site, string Code, double Hours)
{
    /// <summary>Gets what the code means for a name that has joined before; null for a new name.</summary>
    public string? Warning { get; init; }
}
