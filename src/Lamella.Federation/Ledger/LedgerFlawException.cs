namespace Lamella.Federation;

/// <summary>An invalid entry in a ledger.</summary>
/// <param name="what">Its description, without the entry.</param>
internal sealed class LedgerFlawException(long index, LedgerFlaw flaw, string what) : LamellaException(
    flaw == LedgerFlaw.Rewritten ? ErrorCodes.LedgerForked : flaw is LedgerFlaw.NotALedger or LedgerFlaw.Unreadable
        ? ErrorCodes.LedgerUnreadable : ErrorCodes.LedgerBroken,
    string.Create(CultureInfo.InvariantCulture, $"Entry {index} of the ledger is invalid: {what}."),
    (flaw == LedgerFlaw.Unreadable ? "If a newer version wrote the ledger, upgrade Lamella. Otherwise do not use this copy."
        : "Do not use this copy.") + " Compare it with another site's: ./lamella ledger verify FILE --against OTHER")
{
    /// <summary>Gets the index of the entry.</summary>
    public long Index => index;

    /// <summary>Gets what is wrong.</summary>
    public LedgerFlaw Flaw => flaw;
}
