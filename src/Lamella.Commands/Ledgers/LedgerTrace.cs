namespace Lamella.Commands;

/// <summary>Finds the entries of a hospital's ledger that depend on one of its patients; only the hospital's program can do this.</summary>
/// <param name="IsAffected">Gets whether an entry does; called for all entries in order.</param>
/// <param name="Summary">Gets a summary, after the last entry.</param>
internal sealed record LedgerTrace(Func<LedgerEntry, bool> IsAffected, Func<string> Summary);
