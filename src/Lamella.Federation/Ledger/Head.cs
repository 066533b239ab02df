namespace Lamella.Federation;

/// <summary>A position in a ledger; its hash covers everything before it.</summary>
/// <param name="Index">Index of the last entry, from 0; -1 for an empty ledger.</param>
/// <param name="Hash">Its chain hash, lower-case hex; 64 zeros for an empty ledger.</param>
internal sealed record Head(long Index, string Hash)
{
    /// <summary>Gets the head of an empty ledger.</summary>
    public static Head Empty { get; } = new(-1, LedgerHash.Zero);
}
