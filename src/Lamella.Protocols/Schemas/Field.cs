namespace Lamella.Protocols;

/// <summary>A key of a group.</summary>
/// <param name="Name">The key.</param>
/// <param name="Schema">What its value may be.</param>
/// <param name="Description">What it means, shown by editors.</param>
/// <param name="Required">True when it must be given.</param>
internal sealed record Field(string Name, SchemaNode Schema, string Description, bool Required = false)
{
    /// <summary>Gets another key of the group that takes the place of this one; null if there is no such key.</summary>
    public string? Unless { get; init; }
}
