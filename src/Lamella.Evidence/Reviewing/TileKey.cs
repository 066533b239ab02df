using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>Tells which tile of a blinded reading is which. Readers never see it.</summary>
/// <param name="Study">Hash of the study's protocol.</param>
/// <param name="Model">SHA-256 of the model whose results the tiles decide.</param>
/// <param name="Site">The hospital.</param>
/// <param name="Categories">The study's kinds of tissue.</param>
/// <param name="Tiles">The tiles in the order in which readers see them.</param>
internal sealed record TileKey(string Study, string Model, SiteId Site, ImmutableArray<string> Categories, ImmutableArray<KeyedTile> Tiles)
{
    /// <summary>Gets the patients' pseudonyms, by their numbers.</summary>
    public ImmutableArray<string> Patients { get; init; } = [];

    /// <summary>Gets a random text, so that a guess of the key cannot be confirmed by the name of the reading.</summary>
    public string Nonce { get; init; } = "";

    /// <summary>Gets the name of the reading, which the answers carry: they belong to these tiles in this order.</summary>
    [JsonIgnore]
    public string Id => Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(this)))[..16];
}
