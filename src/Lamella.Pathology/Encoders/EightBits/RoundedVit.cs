using System.Collections.Concurrent;
using System.Runtime.Intrinsics;
using Microsoft.ML.OnnxRuntime;

namespace Lamella.Pathology;

/// <summary>Turns a tile's tokens into features, with the blocks of a vision transformer in 8 bits. Thread-safe.</summary>
internal sealed class RoundedVit : IDisposable
{
    private readonly RoundedBlock[] blocks;
    private readonly InferenceSession pooling;
    private readonly ConcurrentStack<ITileWork> idle = [];
    private readonly int width;

    /// <param name="threads">The threads that round the weights.</param>
    public RoundedVit(StoredVit stored, int threads)
    {
        width = stored.Width;
        pooling = OnnxSession.Open(stored.Pooling, threads: 1, weightFolder: stored.Folder);
        blocks = new RoundedBlock[stored.Blocks.Length];

        // Each thread holds the floats of a layer.
        var options = new ParallelOptions { MaxDegreeOfParallelism = Math.Min(threads, 4) };
        Parallel.For(0, blocks.Length, options, place => blocks[place] = new RoundedBlock(stored.Blocks[place]));
    }

    /// <summary>Gets the widest vectors that this processor runs well, in bits.</summary>
    public static int WidestVectors => (Vector512.IsHardwareAccelerated, Vector256.IsHardwareAccelerated) switch
    {
        (true, _) => 512,
        (_, true) => 256,
        _ => 128,
    };

    public int VectorBits { get; init; } = WidestVectors;

    /// <param name="tokens">One tile's tokens [tokens, width], from <see cref="StoredVit.Embedding"/>.</param>
    public void Apply(ReadOnlySpan<float> tokens, Span<float> features)
    {
        var work = idle.TryPop(out var free) ? free : CreateWork(tokens.Length / width);
        try
        {
            var last = work.Apply(tokens);
            using var input = OrtValue.CreateTensorValueFromMemory(last, [1, last.Length / width, width]);
            using var results = OnnxSession.Run(pooling, input);
            results[0].GetTensorDataAsSpan<float>().CopyTo(features);
        }
        finally
        {
            idle.Push(work);
        }
    }

    public void Dispose()
    {
        foreach (var part in (IDisposable[])[.. idle, .. blocks, pooling])
            part.Dispose();
    }

    private ITileWork CreateWork(int tokens) => VectorBits switch
    {
        512 => new TileWork<Lanes512>(blocks, tokens),
        256 => new TileWork<Lanes256>(blocks, tokens),
        _ => new TileWork<Lanes128>(blocks, tokens),
    };
}
