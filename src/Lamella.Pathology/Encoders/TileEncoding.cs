namespace Lamella.Pathology;

/// <summary>Encodes tiles that are in memory.</summary>
internal static class TileEncoding
{
    /// <summary>Gets the features of each tile, in as many batches as the encoder needs.</summary>
    public static List<float[]> EncodeAll(this ITileEncoder encoder, IEnumerable<byte[]> tiles)
    {
        var all = new List<float[]>();
        foreach (var batch in tiles.Chunk(encoder.Batch))
        {
            var features = new float[batch.Length * encoder.Dimension];
            encoder.Encode(batch.SelectMany(tile => tile).ToArray(), features);
            all.AddRange(features.Chunk(encoder.Dimension));
        }

        return all;
    }
}
