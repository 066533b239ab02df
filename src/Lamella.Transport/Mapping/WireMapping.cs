using System.Runtime.InteropServices;
using Google.Protobuf;

namespace Lamella.Transport;

/// <summary>
/// Converts between the domain's types and the wire contract. Whatever does not fit is rejected as <see
/// cref="ErrorCodes.MessageUnreadable"/>.
/// </summary>
internal static class WireMapping
{
    private const int HashBytes = 32;

    public static Wire.Head ToWire(Head head) => new() { Index = head.Index, Hash = HashToWire(head.Hash) };

    public static Head FromWire(Wire.Head? head) => head is null ? throw Malformed("the head is missing")
        : head.Index < -1 ? throw Malformed("the index of the head is invalid") : new Head(head.Index, HashFromWire(head.Hash));

    public static Wire.Report ToWire(SiteReport report) => new()
    {
        Head = ToWire(report.Head),
        Work = report.Work is { } w ? new Wire.Work { Run = w.Run.ToText(), Round = w.Round, Step = w.Step, Steps = w.Steps } : null,
    };

    public static SiteReport FromWire(SiteId site, Wire.Report report) => new(
        site, FromWire(report.Head),
        report.Work is { } w ? new WorkProgress(RunOf(w.Run), w.Round, RequireNonNegative(w.Step), RequireNonNegative(w.Steps)) : null);

    public static Wire.Statement ToWire(SignedStatement statement, params IEnumerable<ImmutableArray<byte>> files) => new()
    {
        Number = statement.Statement.Number,
        Body = Share(statement.Body),
        Signature = Share(statement.Signature),
        Files = { files.Select(Share) },
    };

    public static Wire.StatementReply ToWire(long number, StatementReply reply) => new()
    {
        Number = number,
        Kind = (Wire.StatementReply.Types.Kind)((int)reply.Kind + 1),
        Next = reply.Next,
        Code = reply.Code,
        Reason = reply.Reason,
    };

    /// <summary>Converts a reply. Unknown kinds from a newer version are retried later: the site keeps the statement.</summary>
    public static (long Number, StatementReply Reply) FromWire(Wire.StatementReply reply) => (
        reply.Number,
        new StatementReply(Enum.IsDefined((StatementReplyKind)((int)reply.Kind - 1)) ? (StatementReplyKind)((int)reply.Kind - 1)
            : StatementReplyKind.RetryLater, reply.Next, reply.Code, reply.Reason));

    public static Wire.Entries ToWire(IEnumerable<LedgerEntry> entries) => new()
    {
        Entries_ =
        {
            entries.Select(e => new Wire.Entry
            {
                Index = e.Index,
                Previous = HashToWire(e.Previous),
                Time = e.Time,
                Signer = e.Signer.ToString(),
                Body = Share(e.Body),
                Hash = HashToWire(e.Hash),
                Signature = Share(e.Signature),
            }),
        },
    };

    public static IReadOnlyList<LedgerEntry> FromWire(Wire.Entries entries) =>
    [
        .. entries.Entries_.Select(e => new LedgerEntry(
            e.Index, HashFromWire(e.Previous), e.Time, Signer.Parse(e.Signer) ?? throw Malformed("an entry has no signer"),
            [.. e.Body.Span], HashFromWire(e.Hash), [.. e.Signature.Span])),
    ];

    public static ByteString HashToWire(string hash) => ByteString.CopyFrom(Convert.FromHexString(hash));

    public static string HashFromWire(ByteString hash) =>
        hash.Length == HashBytes ? Convert.ToHexStringLower(hash.Span) : throw Malformed("a hash does not have 32 bytes");

    public static LamellaException Malformed(string reason) => new(ErrorCodes.MessageUnreadable, $"Invalid message: {reason}.",
        "Install the same version of Lamella on both sides.");

    private static long RequireNonNegative(long value) => value >= 0 ? value : throw Malformed("a count is negative");

    private static RunId RunOf(string text) => RunId.Parse(text) ?? throw Malformed("a run has no ID");

    /// <summary>Wraps immutable bytes without a copy.</summary>
    public static ByteString Share(ImmutableArray<byte> bytes) =>
        UnsafeByteOperations.UnsafeWrap(ImmutableCollectionsMarshal.AsArray(bytes));
}
