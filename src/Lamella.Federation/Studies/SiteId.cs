using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>
/// A site's name in a study: 1 to 40 characters of a-z, 0-9, '-' and '_', starting with a letter or digit. Updates are summed in the
/// ordinal order of these names.
/// </summary>
[JsonConverter(typeof(SiteIdJsonConverter))]
public readonly partial record struct SiteId : IComparable<SiteId>
{
    internal const int MaxLength = 40;

    private readonly string? value;

    /// <summary>Creates a site id; throws <see cref="ArgumentException"/> if it is invalid.</summary>
    public SiteId(string value)
    {
        if (!IsValid(value))
            throw new ArgumentException(
                $"'{value}' is not a site id: use 1 to 40 of a-z, 0-9, '-' and '_', starting with a letter or digit.", nameof(value));
        this.value = value;
    }

    /// <summary>Gets the name.</summary>
    public string Value => value ?? "";

    public static bool IsValid(string? value) => value is not null && Pattern().IsMatch(value);

    public int CompareTo(SiteId other) => string.CompareOrdinal(Value, other.Value);

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-z0-9][a-z0-9_-]{0,39}\z")]
    private static partial Regex Pattern();
}

/// <summary>Writes site ids as text in JSON.</summary>
internal sealed class SiteIdJsonConverter : JsonConverter<SiteId>
{
    public override SiteId Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        SiteId.IsValid(reader.GetString()) ? new SiteId(reader.GetString()!) : throw new JsonException("Not a site id.");

    public override void Write(Utf8JsonWriter writer, SiteId value, JsonSerializerOptions options) => writer.WriteStringValue(value.Value);
}
