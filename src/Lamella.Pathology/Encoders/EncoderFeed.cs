namespace Lamella.Pathology;

/// <summary>Divides the encoding of tiles between threads: readers resize them, so that the encoder's thread only runs the model.</summary>
internal sealed class EncoderFeed(ITileEncoder encoder)
{
    private readonly OnnxEncoder? resizing = encoder is OnnxEncoder { Resizer: not null } onnx ? onnx : null;

    /// <summary>Gets the size of a prepared tile.</summary>
    public int TileBytes => CountBytes(resizing?.ModelSide ?? encoder.InputSize);

    /// <summary>Reads a tile and gives it the model's size. Any number of threads may call this.</summary>
    /// <param name="read">Fills a tile of the encoder's <see cref="ITileEncoder.InputSize"/>.</param>
    public void Prepare(Action<Span<byte>> read, Span<byte> prepared)
    {
        if (resizing is null)
        {
            read(prepared);
            return;
        }

        using var tile = new Scratch<byte>(CountBytes(encoder.InputSize));
        read(tile.Span);
        resizing.Resizer!.Resize(tile.Span, prepared);
    }

    /// <summary>Prepares a tile in new memory.</summary>
    public byte[] Prepare(Action<Span<byte>> read)
    {
        var prepared = new byte[TileBytes];
        Prepare(read, prepared);
        return prepared;
    }

    /// <summary>Encodes one batch of prepared tiles.</summary>
    public void Encode(ReadOnlySpan<byte> prepared, Span<float> features)
    {
        if (resizing is null)
            encoder.Encode(prepared, features);
        else
            resizing.EncodeResized(prepared, features);
    }

    /// <summary>Gets the features of each prepared tile, in as many batches as the encoder needs.</summary>
    public List<float[]> EncodeAll(IEnumerable<byte[]> prepared)
    {
        var all = new List<float[]>();
        foreach (var batch in prepared.Chunk(encoder.Batch))
        {
            var features = new float[batch.Length * encoder.Dimension];
            using var joined = new Scratch<byte>(batch.Length * TileBytes);
            foreach (var (place, tile) in batch.Index())
                tile.CopyTo(joined.Span[(place * TileBytes)..]);
            Encode(joined.Span, features);
            all.AddRange(features.Chunk(encoder.Dimension));
        }

        return all;
    }

    private static int CountBytes(int side) => side * side * 3;
}
