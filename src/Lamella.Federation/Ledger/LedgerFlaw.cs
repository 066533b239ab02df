namespace Lamella.Federation;

/// <summary>Flaws of a ledger entry.</summary>
internal enum LedgerFlaw
{
    /// <summary>The first entry does not open a ledger of a known scheme.</summary>
    NotALedger,

    /// <summary>Entries are missing before this one.</summary>
    Missing,

    /// <summary>The entry is out of order or repeated.</summary>
    Misplaced,

    /// <summary>The entry does not follow from the previous one.</summary>
    Unlinked,

    /// <summary>The entry was changed: its hash does not match its content.</summary>
    Changed,

    /// <summary>The entry is older than the previous one.</summary>
    TimeGoesBack,

    /// <summary>The event is unknown, or not in canonical form.</summary>
    Unreadable,

    /// <summary>The signature was not made with the signer's key.</summary>
    WrongSignature,

    /// <summary>This signer may not add this event.</summary>
    WrongSigner,

    /// <summary>A site's statement is missing or repeated.</summary>
    StatementNumber,

    /// <summary>A site signed that it saw a different history.</summary>
    Rewritten,

    /// <summary>The entry breaks the rules of the federation.</summary>
    AgainstTheRules,
}
