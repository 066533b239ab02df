using System.Text.RegularExpressions;

namespace Lamella.Coordinator;

/// <summary>
/// Validates sites' statements and appends them to the ledger: signed by the site, in order, about this ledger, and within the rules. A
/// repeated statement is appended once. Rejections are recorded once per site and reason, without any text or number from the sender, so
/// that nobody can fill the ledger or write into it. Every statement gets a reply.
/// </summary>
internal sealed partial class StatementReceiver
{
    /// <summary>Maximum length of a statement in bytes; the longest, an approval, is far shorter.</summary>
    public const int MaxBodyBytes = 64 * 1024;

    /// <summary>Maximum length of a signature in bytes.</summary>
    public const int MaxSignatureBytes = 1024;

    /// <summary>Limits statements that a site can repeat at will: so many at once, then one per so many milliseconds.</summary>
    private const long MaxBurst = 200, Pause = 5 * 60 * 1000;

    private const string RuleViolation = "it breaks the rules of the federation or of a study";

    private readonly CoordinatorLedger ledger;
    private readonly ISignatureScheme scheme;
    private readonly IBlobStore blobs;
    private readonly HashSet<(SiteId, string, string)> recordedRejections = [];
    private readonly Dictionary<SiteId, long> paidUntil = [];

    /// <summary>
    /// Creates a receiver for a ledger that has not been replayed yet, so that rejections of earlier starts are not recorded again.
    /// </summary>
    public StatementReceiver(CoordinatorLedger ledger, ISignatureScheme scheme, IBlobStore blobs)
    {
        (this.ledger, this.scheme, this.blobs) = (ledger, scheme, blobs);
        var others = ledger.EventAppended;
        ledger.EventAppended = (e, state) =>
        {
            if (e is StatementRefused refused)
                recordedRejections.Add((refused.Site, refused.Code, refused.Reason));
            if (e is SiteStatement statement && StatementRules.IsRepeatable(statement))
                paidUntil[statement.Site] = Math.Max(paidUntil.GetValueOrDefault(statement.Site), state.Time) + Pause;
            others?.Invoke(e, state);
        };
    }

    /// <summary>Appends a statement to the ledger, or returns why it is rejected.</summary>
    public StatementReply Accept(SiteId site, ReadOnlySpan<byte> body, ReadOnlySpan<byte> signature)
    {
        var standing = ledger.State.Sites.GetValueOrDefault(site);
        var next = (standing?.StatementCount ?? 0) + 1;
        if (standing is null or { IsRemoved: true })
            return new StatementReply(StatementReplyKind.Rejected, next, ErrorCodes.StatementInvalid, "the site is not enrolled");
        if (Read(site, standing.PublicKey, body, signature, out var wrong) is not { } signed)
            return Refuse(site, next, ErrorCodes.StatementInvalid, wrong);

        var statement = signed.Statement;
        if (statement.Number < next)
            return new StatementReply(StatementReplyKind.Accepted, next);
        if (statement.Number > next)
            return new StatementReply(StatementReplyKind.OutOfOrder, next);
        if (statement.Seen.Index < (standing.LastSeenHead?.Index ?? -1) || ledger.GetHashAt(statement.Seen.Index) != statement.Seen.Hash)
            return Refuse(site, next, ErrorCodes.LedgerForked, "it saw another entry than this ledger has, or an earlier one than before");
        if (StatementRules.GetRejectionReason(ledger.State, statement) is { } why)
            return RefuseByRule(statement, next, why);
        if (StatementRules.IsRepeatable(statement) && paidUntil.GetValueOrDefault(site) > ledger.Now + (MaxBurst * Pause))
            return new StatementReply(StatementReplyKind.RetryLater, next, ErrorCodes.StatementInvalid,
                "the site sent too many statements in a short time");
        if (StatementFile.ListOf(statement).Any(file => !blobs.Contains(file.Sha256)))
            return new StatementReply(StatementReplyKind.FileMissing, next);
        try
        {
            // A6 append to the ledger
            ledger.AppendStatement(signed);
            return new StatementReply(StatementReplyKind.Accepted, next + 1);
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.StatementInvalid or ErrorCodes.LedgerBroken)
        {
            return RefuseByRule(statement, next, fault.Fault);
        }
        catch (OverflowException)
        {
            return Refuse(site, next, ErrorCodes.StatementInvalid, RuleViolation);
        }
    }

    /// <summary>Records a rejection in the ledger, unless it is already there; numbers in the reason are removed.</summary>
    public void RecordRejectionOnce(SiteId site, string code, string reason)
    {
        var kind = Numbers().Replace(reason, "");
        // EventAppended adds it to recordedRejections when the entry is stored.
        var refused = new StatementRefused(site, code, kind);
        if (!recordedRejections.Contains((site, code, kind)) && !ledger.IsGathered(refused))
            ledger.Append(refused);
    }

    /// <summary>Rejects a statement that a rule forbids, and records a breach unless an honest site can make such a statement.</summary>
    private StatementReply RefuseByRule(SiteStatement statement, long next, string reason) =>
        StatementRules.CanBeOvertaken(ledger.State with { Time = ledger.Now }, statement)
            ? new StatementReply(StatementReplyKind.Rejected, next, ErrorCodes.StatementInvalid, reason)
            : Refuse(statement.Site, next, ErrorCodes.StatementInvalid, RuleViolation, reason);

    /// <param name="code">Stable code.</param>
    /// <param name="kind">The kind of reason, without text from the sender.</param>
    /// <param name="detail">The reason for the sender only; it may repeat the sender's text.</param>
    private StatementReply Refuse(SiteId site, long next, string code, string kind, string? detail = null)
    {
        RecordRejectionOnce(site, code, kind);
        return new StatementReply(StatementReplyKind.Rejected, next, code, detail ?? kind);
    }

    private SignedStatement? Read(SiteId site, string publicKey, ReadOnlySpan<byte> body, ReadOnlySpan<byte> signature, out string error)
    {
        error = "it is longer than a statement may be";
        if (body.Length > MaxBodyBytes || signature.Length > MaxSignatureBytes)
            return null;
        error = "it is not signed with the site's key";
        if (!scheme.Verify(publicKey, Convert.FromHexString(LedgerHash.OfContent(Signer.Of(site), body)), signature))
            return null;
        error = "it is no statement that this version knows";
        LedgerEvent e;
        try
        {
            e = EventEncoding.Decode(body);
        }
        catch (LamellaException)
        {
            return null;
        }

        error = "it is not for the site to say";
        return e is SiteStatement statement && statement.Site == site ? new SignedStatement(statement, [.. body], [.. signature]) : null;
    }

    [GeneratedRegex(" ?-?[0-9]+")]
    private static partial Regex Numbers();
}
