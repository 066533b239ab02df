namespace Lamella.Evidence;

/// <summary>A name and a value listed at the end of the report.</summary>
internal sealed record EnvironmentFact(string Name, string Value);
