namespace Lamella.Federation;

/// <summary>The coordinator's reply to a statement.</summary>
/// <param name="Next">Number of the next expected statement.</param>
/// <param name="Code">Stable code if rejected; otherwise empty.</param>
/// <param name="Reason">The reason if rejected; otherwise empty.</param>
internal sealed record StatementReply(StatementReplyKind Kind, long Next, string Code = "", string Reason = "");

/// <summary>The result of a statement.</summary>
internal enum StatementReplyKind
{
    /// <summary>It is in the ledger.</summary>
    Accepted,

    /// <summary>The coordinator needs the file that it names first.</summary>
    FileMissing,

    /// <summary>A statement with another number is expected.</summary>
    OutOfOrder,

    /// <summary>It was rejected for good.</summary>
    Rejected,

    /// <summary>The coordinator cannot write at the moment; the site retries.</summary>
    RetryLater,
}
