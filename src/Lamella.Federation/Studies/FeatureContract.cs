namespace Lamella.Federation;

/// <summary>
/// Describes how features were made: encoder, resolution, tile, preprocessing and dimension. Every bag contains its hash; bags with
/// different contracts are never mixed.
/// </summary>
public sealed record FeatureContract
{
    /// <summary>Stands for an encoder that a hospital has yet to name.</summary>
    public const string EncoderToName = "name of the encoder";

    /// <summary>What drafted maps say of an encoder that neither the bags nor their owner name.</summary>
    internal const string UnnamedEncoder = "unnamed";

    /// <summary>Gets the SHA-256 of the encoder file in lower-case hex, or <c>builtin:name:version</c>.</summary>
    public required string EncoderSha256 { get; init; }

    /// <summary>Gets the resolution of the encoded tiles in micrometres per pixel; 0 if unknown.</summary>
    public required double MicronsPerPixel { get; init; }

    /// <summary>Gets the side of a tile in pixels at that resolution.</summary>
    public required int TileSize { get; init; }

    /// <summary>Gets the preprocessing in one line, e.g. <c>rgb 0..255 nchw, pad white</c>.</summary>
    public required string Preprocessing { get; init; }

    /// <summary>Gets the features per tile.</summary>
    public required int Dimension { get; init; }

    /// <summary>Gets whether a user declared the contract for files that do not contain one. Not part of the hash.</summary>
    public bool Declared { get; init; }

    internal bool NamesEncoder => EncoderSha256 is not (EncoderToName or UnnamedEncoder);

    /// <summary>
    /// Gets the SHA-256, lower-case hex, of the canonical lines <c>name=value\n</c> in the order of the properties above, invariant
    /// culture.
    /// </summary>
    public string Hash()
    {
        var text = string.Create(CultureInfo.InvariantCulture,
            $"lamella-feature-contract=1\nencoder={EncoderSha256}\nmpp={MicronsPerPixel:R}\ntile={TileSize}\n"
                + $"preprocessing={Preprocessing}\ndimension={Dimension}\n");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }

    /// <summary>Gets the name of the first field in which <paramref name="other"/> differs; null if they are equal.</summary>
    public string? FirstDifference(FeatureContract other) =>
        EncoderSha256 != other.EncoderSha256 ? "encoder"
        : !MicronsPerPixel.Equals(other.MicronsPerPixel) ? "um/px"
        : TileSize != other.TileSize ? "tile size"
        : Preprocessing != other.Preprocessing ? "preprocessing"
        : Dimension != other.Dimension ? "dimension"
        : null;
}
