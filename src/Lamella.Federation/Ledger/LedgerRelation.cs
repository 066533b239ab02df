namespace Lamella.Federation;

/// <summary>The relation of two copies of a ledger.</summary>
internal enum LedgerRelation
{
    /// <summary>The same entries.</summary>
    Same,

    /// <summary>The first copy is shorter and otherwise identical.</summary>
    FirstIsShorter,

    /// <summary>The second copy is shorter and otherwise identical.</summary>
    SecondIsShorter,

    /// <summary>They have different entries at the same position.</summary>
    Fork,
}
