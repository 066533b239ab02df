using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>A federated run: a strategy of a study under a seed.</summary>
/// <param name="ProtocolSha256">Hash of the protocol, which identifies the study.</param>
[JsonConverter(typeof(RunIdJsonConverter))]
internal readonly record struct RunId(string ProtocolSha256, string Strategy, ulong Seed) : IComparable<RunId>
{
    /// <summary>Length of a hash in hex.</summary>
    private const int HashLength = 64;

    /// <summary>Gets the id as text: hash, strategy and seed, separated by slashes.</summary>
    public string ToText() => string.Create(CultureInfo.InvariantCulture, $"{ProtocolSha256}/{Strategy}/{Seed}");

    /// <summary>Parses <see cref="ToText"/>; null if it is invalid.</summary>
    public static RunId? Parse(string? text)
    {
        var last = text?.LastIndexOf('/') ?? -1;
        if (last <= HashLength || text![HashLength] != '/'
            || !ulong.TryParse(text.AsSpan(last + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var seed))
            return null;
        return new RunId(text[..HashLength], text[(HashLength + 1)..last], seed);
    }

    /// <summary>Compares by protocol, strategy and seed.</summary>
    public int CompareTo(RunId other)
    {
        var order = string.CompareOrdinal(ProtocolSha256, other.ProtocolSha256);
        if (order == 0)
            order = string.CompareOrdinal(Strategy, other.Strategy);
        return order != 0 ? order : Seed.CompareTo(other.Seed);
    }

    /// <summary>Gets the id for people, with the hash cut to 12 digits.</summary>
    public override string ToString() => $"{Readable.Hash(ProtocolSha256)}/{Strategy}/{Seed}";
}

/// <summary>Writes run ids as text in JSON.</summary>
internal sealed class RunIdJsonConverter : JsonConverter<RunId>
{
    public override RunId Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        RunId.Parse(reader.GetString()) ?? throw new JsonException("Not a run id.");

    public override void Write(Utf8JsonWriter writer, RunId value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToText());
}
