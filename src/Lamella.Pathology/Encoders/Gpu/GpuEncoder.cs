using System.Numerics;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace Lamella.Pathology;

/// <summary>
/// Runs a vision transformer as a <see cref="GpuGraph{T}"/>. Every run has the same number of tiles, because the GPU's libraries choose
/// their kernels by that number, and each kernel rounds differently. So a tile's features depend on no other tile.
/// </summary>
internal sealed class GpuEncoder : IModelEncoder
{
    /// <summary>The tiles of a run. The budgets of 128 and 1,000 tiles nearly fill their last one.</summary>
    private const int MaxBatch = 128;

    /// <summary>The tiles of a run that repeats single ones in float32.</summary>
    private const int RepeatedBatch = 8;

    /// <summary>Limits the hidden layer of a run, and with it the GPU's memory that the largest encoders need.</summary>
    private const long MaxHiddenBytes = 320 << 20;

    private readonly StoredVit stored;
    private readonly string? cudaRuntime;
    private readonly InferenceSession session;

    /// <summary>The same encoder in float32, for tiles whose values overflow; null if this is in float32.</summary>
    private readonly Lazy<GpuEncoder>? exact;

    /// <exception cref="LamellaException">The GPU or its runtime does not work.</exception>
    public GpuEncoder(StoredVit stored, OnnxEncoderOptions options)
        : this(stored, options, FitBatch(stored, options))
    {
    }

    /// <param name="batch">The tiles of each run.</param>
    internal GpuEncoder(StoredVit stored, OnnxEncoderOptions options, int batch)
    {
        this.stored = stored;
        cudaRuntime = options.CudaRuntime;
        Batch = batch;
        session = Open(options);
        if (options.Arithmetic != Arithmetic.Float32)
            exact = new(() => new GpuEncoder(stored, options with { Arithmetic = Arithmetic.Float32 }, RepeatedBatch));
    }

    public int? Side => stored.Patches.Side;

    public TileFilter? Filter => stored.Filter;

    public int Dimension => stored.Dimension;

    public int Batch { get; }

    /// <inheritdoc cref="OnnxEncoder.HasOverflowed"/>
    public bool HasOverflowed => exact is { IsValueCreated: true };

    private int TileBytes => stored.Patches.Side * stored.Patches.Side * 3;

    public void Encode(ReadOnlyMemory<byte> tiles, Memory<float> features)
    {
        Run(tiles.Span, features.Span);
        if (exact is null)
            return;

        var overflowed = Enumerable.Range(0, tiles.Length / TileBytes).Where(tile => !AreFinite(features.Span, tile)).ToList();
        foreach (var some in overflowed.Chunk(RepeatedBatch))
            RepeatInFloat32(some, tiles.Span, features.Span);
    }

    public void Dispose()
    {
        session.Dispose();
        if (HasOverflowed)
            exact!.Value.Dispose();
    }

    /// <summary>Gets a power of two that depends only on the model, and not on the GPU's free memory.</summary>
    private static int FitBatch(StoredVit stored, OnnxEncoderOptions options)
    {
        if (options.CudaRuntime is null)
            return options.Batch;

        var valueBytes = options.Arithmetic == Arithmetic.Float32 ? sizeof(float) : sizeof(short);
        var hiddenBytes = (long)valueBytes * stored.Patches.TokenCount * stored.Blocks[0].Hidden.Sum(layer => layer.Outputs);
        var tileBytes = stored.Patches.Side * stored.Patches.Side * 3;
        var most = Math.Min(MaxHiddenBytes / hiddenBytes, TilePipeline.MaxBatchBytes / tileBytes);
        return 1 << BitOperations.Log2((ulong)Math.Clamp(most, 1, MaxBatch));
    }

    /// <summary>The weights pass through a temporary file, because a model in memory is limited to 2 GB.</summary>
    private InferenceSession Open(OnnxEncoderOptions options)
    {
        var folder = TemporarySpace.CreateFolder();
        try
        {
            var model = WriteGraph(options, Path.Combine(folder, "weights.bin"));
            return OnnxSession.Open(model, threads: 1, cudaRuntime: cudaRuntime, weightFolder: folder);
        }
        catch (OnnxRuntimeException fault)
        {
            throw CudaFault.Explain(cudaRuntime ?? "", fault.Message, fault);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private byte[] WriteGraph(OnnxEncoderOptions options, string weightFile)
    {
        using var weights = File.Create(weightFile);
        var encoder = new EncoderGraph(weights);
        var scale = PixelScale.Of(options.Scaling);
        return options.Arithmetic switch
        {
            Arithmetic.Float16 => new GpuGraph<Half>(encoder, stored, Batch).Write(scale),
            Arithmetic.BFloat16 => new GpuGraph<System.Numerics.BFloat16>(encoder, stored, Batch).Write(scale),
            _ => new GpuGraph<float>(encoder, stored, Batch).Write(scale),
        };
    }

    private unsafe void Run(ReadOnlySpan<byte> tiles, Span<float> features)
    {
        var batchBytes = Batch * TileBytes;
        if (tiles.Length < batchBytes)
        {
            using var filled = new Scratch<byte>(batchBytes);
            tiles.CopyTo(filled.Span);
            filled.Span[tiles.Length..].Clear();
            Run(filled.Span, features);
            return;
        }

        long[] shape = [Batch, stored.Patches.Side, stored.Patches.Side, 3];
        try
        {
            fixed (byte* start = tiles)
            {
                using var input = OrtValue.CreateTensorValueWithData(
                    OrtMemoryInfo.DefaultInstance, TensorElementType.UInt8, shape, (nint)start, batchBytes);
                using var results = OnnxSession.Run(session, input);
                results[0].GetTensorDataAsSpan<float>()[..features.Length].CopyTo(features);
            }
        }
        catch (OnnxRuntimeException fault)
        {
            throw CudaFault.Explain(cudaRuntime ?? "", fault.Message, fault);
        }
    }

    private bool AreFinite(ReadOnlySpan<float> features, int tile) =>
        float.IsFinite(System.Numerics.Tensors.TensorPrimitives.MaxMagnitude(features.Slice(tile * Dimension, Dimension)));

    private void RepeatInFloat32(int[] some, ReadOnlySpan<byte> tiles, Span<float> features)
    {
        var gathered = new byte[some.Length * TileBytes];
        foreach (var (place, tile) in some.Index())
            tiles.Slice(tile * TileBytes, TileBytes).CopyTo(gathered.AsSpan(place * TileBytes));

        var found = new float[some.Length * Dimension];
        exact!.Value.Run(gathered, found);
        foreach (var (place, tile) in some.Index())
            found.AsSpan(place * Dimension, Dimension).CopyTo(features[(tile * Dimension)..]);
    }
}
