namespace Lamella.Federation;

/// <summary>Divides the patients by the codes of a variable, or by ranges of a number.</summary>
public sealed record SubgroupSpec
{
    /// <summary>Gets the variable's name in the dictionary.</summary>
    public required string Variable { get; init; }

    /// <summary>Gets the rising values at which a further range of a number begins; null for a code.</summary>
    public ImmutableArray<double>? Cuts { get; init; }
}
