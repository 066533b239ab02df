using Microsoft.ML.OnnxRuntime;

namespace Lamella.Pathology;

/// <summary>Runs a vision transformer on the processor, with its blocks in 8 bits.</summary>
internal sealed class EightBitEncoder(StoredVit stored, OnnxEncoderOptions options) : IModelEncoder
{
    private readonly PixelPlanes planes = new(PixelScale.Of(options.Scaling), stored.Patches.Side);
    private readonly InferenceSession embedding = OnnxSession.Open(stored.Embedding, threads: 1, weightFolder: stored.Folder);
    private readonly RoundedVit blocks = new(stored, options.Threads);

    public int? Side => planes.Side;

    public TileFilter? Filter => stored.Filter;

    public int Dimension => stored.Dimension;

    public int Batch => TileThreads.RoundUp(options.Batch, options.Threads);

    public void Encode(ReadOnlyMemory<byte> tiles, Memory<float> features) =>
        TileThreads.Run(tiles.Length / planes.TileBytes, options.Threads, tile =>
        {
            using var tokens = planes.Run(embedding, tiles.Span.Slice(tile * planes.TileBytes, planes.TileBytes));
            blocks.Apply(tokens[0].GetTensorDataAsSpan<float>(), features.Span.Slice(tile * Dimension, Dimension));
        });

    public void Dispose()
    {
        blocks.Dispose();
        embedding.Dispose();
    }
}
