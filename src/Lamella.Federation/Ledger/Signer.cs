using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>The signer of an entry: the coordinator, written <c>@coordinator</c> (not a valid site id), or a site.</summary>
[JsonConverter(typeof(SignerJsonConverter))]
internal readonly record struct Signer
{
    private const string CoordinatorName = "@coordinator";

    private readonly SiteId site;

    private Signer(SiteId site) => this.site = site;

    public static Signer Coordinator => default;

    /// <summary>Gets the site; null for the coordinator.</summary>
    public SiteId? Site => site.Value.Length == 0 ? null : site;

    public static Signer Of(SiteId site) => new(site);

    /// <summary>Parses the written form; null if it is invalid.</summary>
    public static Signer? Parse(string text) => text == CoordinatorName ? Coordinator : SiteId.IsValid(text) ? Of(new SiteId(text)) : null;

    public override string ToString() => Site?.Value ?? CoordinatorName;
}

/// <summary>Writes signers as text in JSON.</summary>
internal sealed class SignerJsonConverter : JsonConverter<Signer>
{
    public override Signer Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Signer.Parse(reader.GetString() ?? "") ?? throw new JsonException("Not a signer.");

    public override void Write(Utf8JsonWriter writer, Signer value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
