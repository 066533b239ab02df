namespace Lamella.Pathology;

/// <summary>Divides the encoding of tiles between threads: readers resize them, so that the encoder's threads only run the model.</summary>
internal sealed class EncoderFeed(ITileEncoder encoder)
{
    /// <summary>One batch is copied to the GPU while it computes another.</summary>
    private const int BatchesOnGpu = 2;

    private readonly OnnxEncoder? onnx = encoder as OnnxEncoder;

    /// <summary>Gets the size of a prepared tile.</summary>
    public int TileBytes => CountBytes(onnx?.ModelSide ?? encoder.InputSize);

    /// <summary>Gets a feed for each thread that should encode. On processors, an ONNX encoder has threads of its own.</summary>
    public List<EncoderFeed> Divide(int cores)
    {
        if (encoder is not BuiltInEncoder)
            return [.. Enumerable.Repeat(this, onnx is { IsOnGpu: true } ? BatchesOnGpu : 1)];

        var copies = Enumerable.Range(0, cores).Select(_ => new BuiltInEncoder(encoder.InputSize, encoder.Contract.MicronsPerPixel));
        return [.. copies.Select(copy => new EncoderFeed(copy))];
    }

    /// <summary>Reads a tile and gives it the model's size. Any number of threads may call this.</summary>
    /// <param name="read">Fills a tile of the encoder's <see cref="ITileEncoder.InputSize"/>.</param>
    public void Prepare(Action<Span<byte>> read, Span<byte> prepared)
    {
        if (onnx?.Resizer is not { } resizer)
        {
            read(prepared);
            return;
        }

        using var tile = new Scratch<byte>(CountBytes(encoder.InputSize));
        read(tile.Span);
        resizer.Resize(tile.Span, prepared);
    }

    /// <summary>Prepares a tile in new memory.</summary>
    public byte[] Prepare(Action<Span<byte>> read)
    {
        var prepared = new byte[TileBytes];
        Prepare(read, prepared);
        return prepared;
    }

    /// <summary>Encodes one batch of prepared tiles.</summary>
    public void Encode(ReadOnlyMemory<byte> prepared, Memory<float> features)
    {
        if (onnx is null)
            encoder.Encode(prepared.Span, features.Span);
        else
            onnx.EncodeResized(prepared, features);
    }

    /// <summary>Gets the features of each prepared tile, in as many batches as the encoder needs.</summary>
    public List<float[]> EncodeAll(IEnumerable<byte[]> prepared)
    {
        var all = new List<float[]>();
        var joined = new byte[encoder.Batch * TileBytes];
        foreach (var batch in prepared.Chunk(encoder.Batch))
        {
            var features = new float[batch.Length * encoder.Dimension];
            foreach (var (place, tile) in batch.Index())
                tile.CopyTo(joined, place * TileBytes);
            Encode(joined.AsMemory(0, batch.Length * TileBytes), features);
            all.AddRange(features.Chunk(encoder.Dimension));
        }

        return all;
    }

    private static int CountBytes(int side) => side * side * 3;
}
