namespace Lamella.Federation;

/// <summary>One of the two protections, in the same sentences for a researcher and a data steward.</summary>
internal sealed record ProtectionChoice(string Name, string Gives, string Costs, string Reveals, ImmutableArray<string> Warnings)
{
    public bool IsChosen { get; init; }

    /// <summary>Lists the lines for a terminal.</summary>
    public IEnumerable<string> ListLines() =>
        [$"{Name}: {Gives}", $"  Costs: {Costs}", $"  Reveals: {Reveals}", .. Warnings.Select(warning => $"Warning: {warning}")];
}
