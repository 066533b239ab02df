namespace Lamella.Pathology;

/// <summary>A patient's claim to a file: her id, or a cell of her row, is in its name.</summary>
/// <param name="Name">The id or cell, as the table has it.</param>
/// <param name="First">The first of the <see cref="NameParts"/> that spell it.</param>
/// <param name="End">The part after the last of them.</param>
internal sealed record NameClaim(string Patient, string Name, int First, int End)
{
    /// <summary>Gets whether it is the file's whole name.</summary>
    public bool IsWhole { get; init; }

    /// <summary>Gets whether it stands as words of its own, and differs from the table at most in letter case.</summary>
    public bool IsPlain { get; init; }

    /// <summary>Gets whether it is plain, and has the table's letter case too.</summary>
    public bool IsLiteral { get; init; }

    public bool IsInside(NameClaim other) => other.First <= First && End <= other.End && other.End - other.First > End - First;
}
