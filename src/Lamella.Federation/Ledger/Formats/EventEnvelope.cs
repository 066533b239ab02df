namespace Lamella.Federation;

/// <summary>The keys of an event that mean the same in every ledger format, so that any program can read them.</summary>
internal sealed record EventEnvelope(
    string? Study = null, RunId? Run = null, string? Protocol = null, SiteId? Site = null, long? Number = null, Head? Seen = null)
{
    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        AllowDuplicateProperties = false,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Gets the hash of the study that the event belongs to; null for none.</summary>
    public string? StudyHash => Study ?? Run?.ProtocolSha256;

    /// <summary>Reads the keys of a body; null if they are invalid.</summary>
    public static EventEnvelope? Read(ReadOnlySpan<byte> body) => Parse<EventEnvelope>(body);

    /// <summary>Gets the sites of the study that the event proposes; null if it proposes none, or they are invalid.</summary>
    public IReadOnlyList<SiteId>? FindProposedSites() =>
        Protocol is not null && ProtocolEncoding.HashText(Protocol) == Study
        && Parse<ProtocolSites>(Encoding.UTF8.GetBytes(Protocol))?.Sites is { } sites && sites.All(s => s is not null)
            ? [.. sites.Select(s => s.Id)] : null;

    private static T? Parse<T>(ReadOnlySpan<byte> json)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, Options);
        }
        catch (Exception fault) when (fault is JsonException or ArgumentException or InvalidOperationException)
        {
            return null;
        }
    }

    private sealed record ProtocolSites(ProtocolSite[] Sites);

    private sealed record ProtocolSite(SiteId Id);
}
