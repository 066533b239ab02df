using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>Represents a line of the egress log, written before its message is sent.</summary>
/// <param name="Index">Index, from 0.</param>
/// <param name="Time">Milliseconds since 1970 UTC.</param>
/// <param name="Kind">Kind of message; see <see cref="EgressKinds"/>. The prefix <c>refused:</c> marks a blocked message.</param>
/// <param name="About">Subject: a run and round, a statement's type, or why a message was blocked.</param>
/// <param name="Count">Number of messages; more than 1 in a summary.</param>
/// <param name="Bytes">Bytes of the messages, without the framing of HTTP and TLS.</param>
/// <param name="Offset">First byte of an update in this message; not 0 when an upload resumes. If the coordinator already has
/// the same file, it is the length, and no bytes leave.</param>
/// <param name="Sha256">Hash of an update, or of a statement's body; empty otherwise.</param>
/// <param name="Previous">Hash of the previous line; empty for the first.</param>
/// <param name="Hash">SHA-256 of all other fields; see <see cref="HashOf"/>.</param>
internal sealed record EgressRecord(long Index, long Time, string Kind, string About, long Count, long Bytes, long Offset, string Sha256,
    string Previous, string Hash)
{
    /// <summary>Prefix of the kind of a blocked message.</summary>
    public const string BlockedPrefix = "refused:";

    /// <summary>The kind of a line that is no message, and says more about an earlier one.</summary>
    public const string Note = "note";

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectRequiredConstructorParameters = true,
        RespectNullableAnnotations = true,
    };

    /// <summary>Gets whether the line stands for messages that have left.</summary>
    public bool HasLeft() => Kind != Note && !Kind.StartsWith(BlockedPrefix, StringComparison.Ordinal);

    /// <summary>Computes the record's hash: SHA-256 of its fields, one per line, in the order of the file.</summary>
    public string HashOf() => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Create(
        CultureInfo.InvariantCulture, $"lamella-egress 1\n{Index}\n{Time}\n{Kind}\n{JsonSerializer.Serialize(About)}\n{Count}\n{Bytes}\n"
            + $"{Offset}\n{Sha256}\n{Previous}\n"))));

    /// <summary>Gets the line without its line feed.</summary>
    public string ToLine() => JsonSerializer.Serialize(this, Json);

    /// <summary>Parses a line; returns null when it is invalid.</summary>
    public static EgressRecord? Parse(string line)
    {
        try
        {
            return FormatVersion.Deserialize<EgressRecord>("egress.log", Encoding.UTF8.GetBytes(line), Json);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
