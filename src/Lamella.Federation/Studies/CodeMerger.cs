namespace Lamella.Federation;

/// <summary>Codes of a variable that count as one level in ratios and subgroups. The models do not read it.</summary>
internal sealed record CodeMerger
{
    /// <summary>Gets the variable's name in the dictionary.</summary>
    public required string Variable { get; init; }

    /// <summary>Gets two or more of its codes.</summary>
    public required ImmutableArray<string> Codes { get; init; }
}
