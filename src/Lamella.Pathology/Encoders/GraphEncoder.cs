using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace Lamella.Pathology;

/// <summary>Runs a graph as it is. It has one float or half input [n, 3, h, w], and one output whose first axis is n.</summary>
internal sealed class GraphEncoder : IModelEncoder
{
    private const int MaxDimension = 65_536, MaxSide = 4096;

    private readonly InferenceSession session;
    private readonly PixelPlanes planes;
    private readonly string path;
    private readonly string? cudaRuntime;

    /// <summary>The threads that each encode one tile at a time; 1 if the runtime divides the work.</summary>
    private readonly int runsAtOnce;

    private int tilesPerRun;

    /// <summary>Opens a model that <see cref="OnnxGuard"/> has accepted, and runs it on white tiles to count its features.</summary>
    /// <exception cref="LamellaException">The model is not an encoder of tiles.</exception>
    public GraphEncoder(byte[] model, string path, OnnxEncoderOptions options)
    {
        this.path = path;
        cudaRuntime = options.CudaRuntime;
        var isTileByTile = cudaRuntime is null && TileResizer.IsNamedIn(model);
        runsAtOnce = isTileByTile ? options.Threads : 1;
        session = OnnxSession.Open(model, path, isTileByTile ? options with { Threads = 1 } : options);
        try
        {
            (Side, var isSingle) = ReadInput();
            Filter = TileResizer.Find(session.ModelMetadata.CustomMetadataMap);
            var side = Side ?? options.TileSize;
            if (OnnxSides.Fault(model, session.InputNames[0], side) is { } fault)
                throw Refuse($"does not take tiles of {side} px: {fault}");

            planes = new PixelPlanes(PixelScale.Of(options.Scaling), side);
            Batch = isSingle ? 1 : TileThreads.RoundUp(FitBatch(side, options), runsAtOnce);
            tilesPerRun = isTileByTile ? 1 : Batch;
            Dimension = Probe(1);

            // Some models have a batch axis but support only one tile.
            if (Batch > 1 && Probe(2) != Dimension)
                throw Refuse("returns a different number of features for two tiles than for one");
        }
        catch
        {
            session.Dispose();
            throw;
        }
    }

    public int? Side { get; }

    public TileFilter? Filter { get; }

    public int Dimension { get; }

    public int Batch { get; }

    public void Encode(ReadOnlyMemory<byte> tiles, Memory<float> features)
    {
        var count = tiles.Length / planes.TileBytes;
        if (runsAtOnce == 1)
            EncodeRange(tiles, 0, count, features);
        else
            TileThreads.Run(count, runsAtOnce, tile => EncodeRange(tiles, tile, tile + 1, features));
    }

    public void Dispose() => session.Dispose();

    private static void CopyFeatures(OrtValue result, Span<float> features)
    {
        if (result.GetTensorTypeAndShape().ElementDataType is TensorElementType.Float)
        {
            result.GetTensorDataAsSpan<float>().CopyTo(features);
            return;
        }

        var values = result.GetTensorDataAsSpan<Float16>();
        for (var i = 0; i < features.Length; i++)
            features[i] = (float)values[i];
    }

    private (int? Side, bool IsSingle) ReadInput()
    {
        if (session.InputMetadata.Count != 1)
            throw Refuse($"has {session.InputMetadata.Count} inputs instead of one");
        var metadata = session.InputMetadata.First().Value;
        if (!metadata.IsTensor)
            throw Refuse("has no tensor as input; required: float [n, 3, h, w]");
        if (metadata.ElementDataType is not (TensorElementType.Float or TensorElementType.Float16)
            || metadata.Dimensions is not [var tiles, 3 or -1, var height, var width])
            throw Refuse($"has the input {metadata.ElementDataType} [{string.Join(", ", metadata.Dimensions)}]; "
                + "required: float [n, 3, h, w]");
        if (height != width)
            throw Refuse($"requires tiles of {width} x {height} px, but Lamella makes square tiles");
        if (height > MaxSide)
            throw Refuse($"requires tiles of {height} px; the maximum is {MaxSide} px");
        if (tiles is not (-1 or 1))
            throw Refuse($"requires exactly {tiles} tiles per call; the batch axis must be dynamic or 1");
        if (session.OutputMetadata.Count == 0
            || session.OutputMetadata.First().Value is not
            { IsTensor: true, ElementDataType: TensorElementType.Float or TensorElementType.Float16 })
            throw Refuse("does not return floats");
        return (height > 0 ? height : null, tiles == 1);
    }

    /// <summary>Gets the requested batch size, or the number of tiles that fit into memory.</summary>
    private int FitBatch(int side, OnnxEncoderOptions options)
    {
        var numbers = 3L * side * side;
        var tileBytes = numbers * sizeof(float) * OnnxEncoderOptions.ActivationFactor;
        var most = Math.Min(options.MaxMemoryBytes / tileBytes, Array.MaxLength / numbers);
        if (most == 0)
            throw Refuse($"needs about {tileBytes} bytes for a tile of {side} px; the limit is {options.MaxMemoryBytes}");
        return (int)Math.Min(options.Batch, most);
    }

    private void EncodeRange(ReadOnlyMemory<byte> tiles, int first, int end, Memory<float> features)
    {
        for (var done = first; done < end;)
        {
            var count = Math.Min(tilesPerRun, end - done);
            try
            {
                using var results = planes.Run(session, tiles.Span.Slice(done * planes.TileBytes, count * planes.TileBytes));
                if (CountFeatures(results[0], count) != Dimension)
                    throw Refuse($"no longer returns {Dimension} features per tile");
                CopyFeatures(results[0], features.Span.Slice(done * Dimension, count * Dimension));
                done += count;
            }
            catch (OnnxRuntimeException) when (count > 1)
            {
                // The memory of a GPU, and what a model needs of it, are only known now.
                tilesPerRun = count / 2;
            }
            catch (OnnxRuntimeException fault)
            {
                throw Explain(fault, count);
            }
        }
    }

    private int Probe(int count)
    {
        var white = new byte[count * planes.TileBytes];
        Array.Fill(white, byte.MaxValue);
        try
        {
            using var results = planes.Run(session, white);
            return CountFeatures(results[0], count);
        }
        catch (OnnxRuntimeException fault)
        {
            throw Explain(fault, count);
        }
    }

    /// <summary>An encoder has run on a processor when it was added, so a failure on a GPU is the GPU's.</summary>
    private LamellaException Explain(OnnxRuntimeException fault, int count)
    {
        if (cudaRuntime is not null)
            return CudaFault.Explain(cudaRuntime, fault.Message, fault);
        return Refuse($"does not run on {(count == 1 ? "a tile" : $"{count} tiles")} of {planes.Side} px", fault);
    }

    private int CountFeatures(OrtValue result, int count)
    {
        var shape = result.GetTensorTypeAndShape().Shape;
        // [n, d], or [n, d, 1, 1] from a pooling layer.
        if (shape.Length < 2 || shape[0] != count || shape[1] is < 1 or > MaxDimension || shape.Skip(2).Any(side => side != 1))
            throw Refuse($"returns [{string.Join(", ", shape)}] for "
                + $"{(count == 1 ? "one tile" : $"{count} tiles")}; required: [{count}, d]");
        return (int)shape[1];
    }

    private LamellaException Refuse(string reason, Exception? inner = null) => OnnxSession.Refused(path, reason, inner);
}
