using System.Runtime.ExceptionServices;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace Lamella.Pathology;

/// <summary>
/// An encoder from an ONNX file with one float or half input [n, 3, h, w] and one output whose first axis is n. Its SHA-256 identifies it
/// (<see cref="EncoderDigest"/>). The file is read once, so the loaded bytes are exactly those that <see cref="OnnxGuard"/> checked. Many
/// fields: what the runtime asks for in each call is prepared once.
/// </summary>
internal sealed class OnnxEncoder : ITileEncoder
{
    private const int MaxDimension = 65_536, MaxSide = 4096;
    private readonly InferenceSession session;
    private readonly RunOptions run;

    /// <summary>In 8 bits it has the blocks, and the session only turns tiles into tokens; null in float32.</summary>
    private readonly RoundedVit? rounded;

    private readonly string path, input, output;
    private readonly string? cardRuntime;
    private readonly float[] pixels;
    private readonly bool takesHalves;
    private readonly float[][] scale;
    private readonly int runsAtOnce;
    private int tilesPerRun;

    /// <summary>Opens an encoder and runs it on white tiles to find the number of features.</summary>
    /// <exception cref="LamellaException">The file is missing, refused, or not an encoder of tiles.</exception>
    public OnnxEncoder(string path, OnnxEncoderOptions options)
        : this(OnnxGuard.Read(path, options.Limits), path, options)
    {
    }

    /// <summary>Opens an encoder from memory.</summary>
    /// <param name="model">The file's bytes.</param>
    /// <exception cref="LamellaException">The model is refused, or not an encoder of tiles.</exception>
    public OnnxEncoder(byte[] model, string path, OnnxEncoderOptions options)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Batch, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.Batch, 1024);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Threads, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.Threads, 64);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.TileSize, 8);
        this.path = path;
        options = options.UsesEightBits ? options with { CardRuntime = null } : options;
        cardRuntime = options.CardRuntime;
        UsesTf32 = options.UsesTf32;
        Device = options.CardRuntime is not null ? "a GPU" : options.Threads == 1 ? "1 thread" : $"{options.Threads} threads";
        Facts = OnnxGuard.Inspect(model, path, options.Limits);

        // Lamella's own graphs are fastest on processors with one tile for each thread: it fits into the caches, and no thread waits.
        var isTileByTile = options.CardRuntime is null && TileResizer.IsNamedIn(model);
        runsAtOnce = isTileByTile ? options.Threads : 1;
        var stored = options.UsesEightBits ? new StoredVit(model, path) : null;
        session = OnnxSession.Open(stored?.Embedding ?? model, path, isTileByTile ? options with { Threads = 1 } : options);
        run = new RunOptions();
        try
        {
            (input, var side, var single) = InputOf(path, session);
            output = session.OutputMetadata.Keys.First();
            AcceptsAnySide = side is null;
            ModelSide = side ?? options.TileSize;
            var filter = TileResizer.Find(session.ModelMetadata.CustomMetadataMap);
            Resizer = ModelSide == options.TileSize || filter is null ? null : new TileResizer(filter.Value, options.TileSize, ModelSide);
            InputSize = Resizer is null ? ModelSide : options.TileSize;
            if (OnnxSides.Fault(model, input, ModelSide) is { } fault)
                throw Refused(path, $"does not take tiles of {ModelSide} px: {fault}");
            Batch = single ? 1 : (BatchOf(path, ModelSide, options) + runsAtOnce - 1) / runsAtOnce * runsAtOnce;
            tilesPerRun = isTileByTile ? 1 : Batch;
            pixels = new float[Batch * 3 * ModelSide * ModelSide];
            takesHalves = session.InputMetadata[input].ElementDataType is TensorElementType.Float16;
            scale = [.. Enumerable.Range(0, 3).Select(PixelScale.Of(options.Scaling).Table)];
            rounded = stored is null ? null : new RoundedVit(stored, OnnxWeights.FolderOf(path), options.Threads);
            Dimension = rounded?.Dimension ?? Probe(1);
            // Some models have a batch axis but support only one tile.
            if (rounded is null && Batch > 1 && Probe(2) != Dimension)
                throw Refused(path, "returns a different number of features for two tiles than for one");
        }
        catch
        {
            session.Dispose();
            run.Dispose();
            throw;
        }

        var resize = InputSize == options.TileSize ? "" : $", resize {ModelSide} linear";
        Contract = new FeatureContract
        {
            EncoderSha256 = EncoderDigest.Create(Convert.ToHexStringLower(SHA256.HashData(model)), path, Facts.WeightFiles),
            MicronsPerPixel = options.MicronsPerPixel,
            TileSize = options.TileSize,
            Preprocessing = $"rgb {PixelScale.Of(options.Scaling).Name} nchw, {TileDecoder.PaddingRule}{resize}",
            Dimension = Dimension,
        };
    }

    /// <summary>Gets the result of the file's check.</summary>
    public OnnxFacts Facts { get; }

    /// <summary>Gets a value indicating whether the model accepts tiles of any size.</summary>
    public bool AcceptsAnySide { get; }

    public FeatureContract Contract { get; }

    public int Dimension { get; }

    public int InputSize { get; }

    /// <summary>Gets the side of the model's input. If the file names a filter, <see cref="Encode"/> resizes tiles to it.</summary>
    internal int ModelSide { get; }

    /// <summary>Gets what brings tiles from <see cref="InputSize"/> to <see cref="ModelSide"/>; null if these are equal.</summary>
    internal TileResizer? Resizer { get; }

    /// <inheritdoc cref="OnnxEncoderOptions.UsesTf32"/>
    internal bool UsesTf32 { get; }

    public int Batch { get; }

    public string Device { get; }

    public void Encode(ReadOnlySpan<byte> rgb, Span<float> features)
    {
        var count = rgb.Length / (InputSize * InputSize * 3);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, Batch);
        ArgumentOutOfRangeException.ThrowIfNotEqual(rgb.Length, count * InputSize * InputSize * 3);
        ArgumentOutOfRangeException.ThrowIfNotEqual(features.Length, count * Dimension);
        if (Resizer is null)
        {
            EncodeResized(rgb, features);
            return;
        }

        var resizedBytes = ModelSide * ModelSide * 3;
        using var resized = new Scratch<byte>(count * resizedBytes);
        for (var tile = 0; tile < count; tile++)
            Resizer.Resize(rgb[(tile * InputSize * InputSize * 3)..], resized.Span[(tile * resizedBytes)..]);
        EncodeResized(resized.Span, features);
    }

    /// <summary>Encodes tiles that already have the <see cref="ModelSide"/>.</summary>
    internal void EncodeResized(ReadOnlySpan<byte> rgb, Span<float> features)
    {
        var count = rgb.Length / (ModelSide * ModelSide * 3);
        ToPlanes(rgb, count);
        EncodePlanes(pixels.AsMemory(0, count * 3 * ModelSide * ModelSide), count, features);
    }

    /// <summary>Runs the model on scaled planes, to measure the encoder's own speed.</summary>
    /// <param name="planes">Numbers of shape [n, 3, h, w].</param>
    /// <param name="count">Tiles n.</param>
    /// <param name="features">Receives d numbers per tile.</param>
    /// <exception cref="LamellaException">The runtime failed, the result has another shape, or a feature is not finite.</exception>
    public void EncodePlanes(Memory<float> planes, int count, Span<float> features)
    {
        var found = new float[count * Dimension];
        var taken = 0;
        try
        {
            if (runsAtOnce == 1)
                EncodeRange(planes, 0, count, found);
            else
                Parallel.For(0, runsAtOnce, _ => EncodeNextTiles());
        }
        catch (AggregateException faults)
        {
            ExceptionDispatchInfo.Throw(faults.InnerExceptions[0]);
        }

        found.CopyTo(features);
        RequireFinite(features);

        // A thread that shares its core with a reader is slower, so the threads get no fixed shares.
        void EncodeNextTiles()
        {
            for (var end = Interlocked.Increment(ref taken); end <= count; end = Interlocked.Increment(ref taken))
                EncodeRange(planes, end - 1, end, found);
        }
    }

    public void Dispose()
    {
        rounded?.Dispose();
        session.Dispose();
        run.Dispose();
    }

    private static (string Name, int? Side, bool Single) InputOf(string path, InferenceSession session)
    {
        if (session.InputMetadata.Count != 1)
            throw Refused(path, $"has {session.InputMetadata.Count} inputs instead of one");
        var (name, metadata) = session.InputMetadata.First();
        if (!metadata.IsTensor)
            throw Refused(path, "has no tensor as input; required: float [n, 3, h, w]");
        if (metadata.ElementDataType is not (TensorElementType.Float or TensorElementType.Float16)
            || metadata.Dimensions is not [_, 3 or -1, var height, var width])
            throw Refused(path, $"has the input {metadata.ElementDataType} [{string.Join(", ", metadata.Dimensions)}]; "
                + "required: float [n, 3, h, w]");
        if (height != width)
            throw Refused(path, $"requires tiles of {width} x {height} px, but Lamella makes square tiles");
        if (height > MaxSide)
            throw Refused(path, $"requires tiles of {height} px; the maximum is {MaxSide} px");
        if (metadata.Dimensions[0] is not (-1 or 1) and var tiles)
            throw Refused(path, $"requires exactly {tiles} tiles per call; the batch axis must be dynamic or 1");
        if (session.OutputMetadata.Count == 0
            || session.OutputMetadata.First().Value is not
            { IsTensor: true, ElementDataType: TensorElementType.Float or TensorElementType.Float16 })
            throw Refused(path, "does not return floats");
        return (name, height > 0 ? height : null, metadata.Dimensions[0] == 1);
    }

    /// <summary>Gets the requested batch size, or the number of tiles that fit into memory.</summary>
    private static int BatchOf(string path, int side, OnnxEncoderOptions options)
    {
        var tile = 3L * side * side;
        var most = Math.Min(options.MaxMemoryBytes / (tile * sizeof(float) * OnnxEncoderOptions.ActivationFactor), Array.MaxLength / tile);
        return most > 0
            ? (int)Math.Min(options.Batch, most)
            : throw Refused(path, $"needs about {tile * sizeof(float) * OnnxEncoderOptions.ActivationFactor} bytes for a tile of {side} "
                + $"px; the limit is {options.MaxMemoryBytes}");
    }

    private void EncodeRange(Memory<float> planes, int first, int end, float[] features)
    {
        for (var done = first; done < end;)
        {
            var tiles = Math.Min(tilesPerRun, end - done);
            try
            {
                using var results = Run(planes[(done * 3 * ModelSide * ModelSide)..], tiles);
                var found = features.AsSpan(done * Dimension, tiles * Dimension);
                if (rounded is not null)
                    rounded.Apply(results[0].GetTensorDataAsSpan<float>(), found);
                else if (DimensionOf(results[0], tiles) == Dimension)
                    CopyFeatures(results[0], found);
                else
                    throw Refused(path, $"no longer returns {Dimension} features per tile");
                done += tiles;
            }
            catch (OnnxRuntimeException) when (tiles > 1)
            {
                // The memory of a card, and what a model needs of it, are only known now.
                tilesPerRun = tiles / 2;
            }
            catch (OnnxRuntimeException fault)
            {
                throw Explain(fault, "a tile");
            }
        }
    }

    private int Probe(int count)
    {
        var numbers = count * 3 * ModelSide * ModelSide;
        pixels.AsSpan(0, numbers).Fill(scale[0][255]);
        try
        {
            using var results = Run(pixels, count);
            return DimensionOf(results[0], count);
        }
        catch (OnnxRuntimeException fault)
        {
            throw Explain(fault, count == 1 ? "a tile" : $"{count} tiles");
        }
    }

    /// <summary>An encoder has run on a processor when it was added, so a failure on a card is the card's.</summary>
    private LamellaException Explain(OnnxRuntimeException fault, string tiles) => cardRuntime is null
        ? Refused(path, $"does not run on {tiles} of {ModelSide} px", fault)
        : OnnxSession.ExplainCard(cardRuntime, fault);

    /// <summary>Runs the model on the first tiles of the planes.</summary>
    private IDisposableReadOnlyCollection<OrtValue> Run(Memory<float> planes, int tiles)
    {
        SignalStack.Enlarge();
        var numbers = planes[..(tiles * 3 * ModelSide * ModelSide)];
        long[] shape = [tiles, 3, ModelSide, ModelSide];
        using var tensor = !takesHalves ? OrtValue.CreateTensorValueFromMemory(OrtMemoryInfo.DefaultInstance, numbers, shape)
            : OrtValue.CreateTensorValueFromMemory(OrtMemoryInfo.DefaultInstance, ToHalves(numbers.Span), shape);
        return session.Run(run, [input], [tensor], [output]);
    }

    private static Memory<Float16> ToHalves(ReadOnlySpan<float> numbers)
    {
        var halves = new Float16[numbers.Length];
        for (var i = 0; i < numbers.Length; i++)
            halves[i] = (Float16)numbers[i];
        return halves;
    }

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

    private int DimensionOf(OrtValue result, int count)
    {
        var shape = result.GetTensorTypeAndShape().Shape;
        // [n, d], or [n, d, 1, 1] from a pooling layer.
        if (shape.Length < 2 || shape[0] != count || shape[1] is < 1 or > MaxDimension || shape.Skip(2).Any(side => side != 1))
            throw Refused(path, $"returns [{string.Join(", ", shape)}] for "
                + $"{(count == 1 ? "one tile" : $"{count} tiles")}; required: [{count}, d]");
        return (int)shape[1];
    }

    private void RequireFinite(ReadOnlySpan<float> features)
    {
        for (var i = 0; i < features.Length; i++)
        {
            if (!float.IsFinite(features[i]))
                throw new LamellaException(ErrorCodes.FeatureNotFinite, $"The encoder '{path}' returns {features[i]} for tile "
                    + $"{i / Dimension} of the call, feature {i % Dimension}.", "If this affects a single tile, exclude it. Otherwise "
                    + "check --scaling and the encoder's export.");
        }
    }

    private void ToPlanes(ReadOnlySpan<byte> rgb, int count)
    {
        var area = ModelSide * ModelSide;
        float[] red = scale[0], green = scale[1], blue = scale[2];
        for (var tile = 0; tile < count; tile++)
        {
            var from = rgb.Slice(tile * area * 3, area * 3);
            var to = pixels.AsSpan(tile * area * 3, area * 3);
            Span<float> r = to[..area], g = to.Slice(area, area), b = to[(2 * area)..];
            for (int i = 0, at = 0; i < area; i++, at += 3)
            {
                r[i] = red[from[at]];
                g[i] = green[from[at + 1]];
                b[i] = blue[from[at + 2]];
            }
        }
    }

    private static LamellaException Refused(string path, string reason, Exception? inner = null) =>
        OnnxSession.Refused(path, reason, inner);
}
