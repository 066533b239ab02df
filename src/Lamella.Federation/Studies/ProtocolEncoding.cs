using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// Encodes protocols canonically: UTF-8 JSON without white space, keys in ordinal order, without nulls, enums by name, numbers in shortest
/// round-trip form. The same study has the same hash in YAML and JSON, whatever its comments and order.
/// </summary>
internal static class ProtocolEncoding
{
    /// <summary>How the protocol file in a study's results begins. The protocol's hash follows.</summary>
    public const string StoredHeading = "# The protocol with every setting. SHA-256: ";

    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = LedgerTextEncoder.Instance,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Gets the canonical bytes of a protocol.</summary>
    public static byte[] Encode(StudyProtocol protocol) => EncodeNode(JsonSerializer.SerializeToNode(protocol, Options));

    /// <summary>Gets the SHA-256 of the canonical bytes, lower-case hex.</summary>
    public static string Hash(StudyProtocol protocol) => Convert.ToHexStringLower(SHA256.HashData(Encode(protocol)));

    /// <summary>Reads a protocol from its canonical bytes.</summary>
    public static StudyProtocol Decode(ReadOnlySpan<byte> bytes) =>
        JsonSerializer.Deserialize<StudyProtocol>(bytes, Options) ?? throw new JsonException("The canonical bytes contain no protocol.");

    /// <summary>
    /// Reads a record of a study (a section of a protocol, a map, a policy) from JSON in the spelling of the canonical bytes.
    /// </summary>
    public static T Decode<T>(JsonNode node) => node.Deserialize<T>(Options) ?? throw new JsonException("The JSON holds no record.");

    /// <summary>Gets the hash of a protocol's canonical text, without reading it.</summary>
    internal static string HashText(string canonical) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(canonical)));

    /// <summary>Gets the canonical text of any record of a study.</summary>
    internal static string EncodeText<T>(T value) => Encoding.UTF8.GetString(EncodeNode(JsonSerializer.SerializeToNode(value, Options)));

    /// <summary>Reads a record from its canonical text; null if the text is invalid, or anything in it would be lost.</summary>
    internal static T? DecodeExactly<T>(string text)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(text, Options) is { } value && EncodeText(value) == text ? value : null;
        }
        catch (Exception e) when (IsReadError(e))
        {
            return null;
        }
    }

    /// <summary>Gets why a proposed text is unreadable; null if nothing that sites sign is left out when it is read.</summary>
    internal static string? GetReadError(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        try
        {
            return Encode(Decode(bytes)).AsSpan().SequenceEqual(bytes) ? null : "The proposed protocol is not in canonical form.";
        }
        catch (Exception e) when (IsReadError(e))
        {
            return $"The proposal contains no valid protocol: {e.Message}";
        }
    }

    private static bool IsReadError(Exception e) =>
        e is JsonException or NotSupportedException or ArgumentException or InvalidOperationException;

    private static byte[] EncodeNode(JsonNode? node)
    {
        using var stream = new MemoryStream();
        using (var writer = new Utf8JsonWriter(stream, new JsonWriterOptions { Encoder = Options.Encoder }))
            Write(writer, node);
        return stream.ToArray();
    }

    private static void Write(Utf8JsonWriter writer, JsonNode? node)
    {
        switch (node)
        {
            case JsonObject obj:
                writer.WriteStartObject();
                // "kind" comes first, because polymorphic readers need it before the rest.
                foreach (var (key, value) in obj.OrderBy(p => p.Key == "kind" ? 0 : 1).ThenBy(p => p.Key, StringComparer.Ordinal))
                {
                    writer.WritePropertyName(key);
                    Write(writer, value);
                }

                writer.WriteEndObject();
                break;
            case JsonArray array:
                writer.WriteStartArray();
                foreach (var item in array)
                    Write(writer, item);
                writer.WriteEndArray();
                break;
            case null:
                writer.WriteNullValue();
                break;
            default:
                node.WriteTo(writer);
                break;
        }
    }
}
