namespace Lamella.Bench;

/// <summary>A registered encoder that reads no slides.</summary>
internal static class BareEncoder
{
    public static ITileEncoder Open(EncoderRegistry registry, RegisteredEncoder added, EncoderPrecision precision, int tileSize = 224,
        string? cudaRuntime = null)
    {
        var contract = new ExtractionContract
        {
            Encoder = added.Sha256,
            Scaling = added.Scaling,
            Precision = precision,
            TileSize = tileSize,
        };
        var isEightBits = precision != EncoderPrecision.Float32 && cudaRuntime is null;
        return ContractEncoder.Open(contract, threads: null, cudaRuntime, registry.Folder, isEightBits);
    }

    /// <summary>Resizes and encodes tiles on this thread.</summary>
    public static List<float[]> EncodeAll(this ITileEncoder encoder, IEnumerable<byte[]> tiles)
    {
        var feed = new EncoderFeed(encoder);
        return feed.EncodeAll(tiles.Select(tile => feed.Prepare(rgb => tile.CopyTo(rgb))));
    }

    /// <summary>Measures its tiles a second, from memory.</summary>
    public static double MeasureRate(ITileEncoder encoder, int tiles)
    {
        var tile = ReferenceTile.Pixels(encoder.InputSize);
        return Alternated.Rate(() => encoder.EncodeAll(Enumerable.Repeat(tile, tiles)).Count);
    }
}
