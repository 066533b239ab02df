namespace Lamella.Pathology;

/// <summary>
/// An encoder from an ONNX file, which its SHA-256 identifies (<see cref="EncoderDigest"/>). The file is read once, so the loaded bytes are
/// exactly those that <see cref="OnnxGuard"/> checked. An <see cref="IModelEncoder"/> does the arithmetic.
/// </summary>
internal sealed class OnnxEncoder : ITileEncoder
{
    private readonly IModelEncoder model;
    private readonly OnnxEncoderOptions options;
    private readonly string path;
    private readonly string modelSha256;
    private bool isDisposed;

    /// <summary>Opens an encoder from its file.</summary>
    /// <exception cref="LamellaException">The file is missing, refused, or not an encoder of tiles.</exception>
    public OnnxEncoder(string path, OnnxEncoderOptions options)
        : this(OnnxGuard.Read(path), path, options)
    {
    }

    /// <summary>Opens an encoder from the bytes of its file.</summary>
    /// <exception cref="LamellaException">The model is refused, or not an encoder of tiles.</exception>
    public OnnxEncoder(byte[] bytes, string path, OnnxEncoderOptions options)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Batch, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.Batch, 1024);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Threads, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.Threads, 64);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.TileSize, 8);
        Facts = OnnxGuard.Inspect(bytes, path);
        modelSha256 = Convert.ToHexStringLower(SHA256.HashData(bytes));
        this.path = path;
        this.options = CudaRuntime.CanRun(options.CudaRuntime, bytes) ? options : options with { CudaRuntime = null };
        model = Open(bytes, path, this.options);

        ModelSide = model.Side ?? options.TileSize;
        if (ModelSide != options.TileSize && model.Filter is { } filter)
            Resizer = new TileResizer(filter, options.TileSize, ModelSide);
        InputSize = Resizer is null ? ModelSide : options.TileSize;
    }

    /// <summary>Gets the result of the file's check.</summary>
    public OnnxFacts Facts { get; }

    public bool AcceptsAnySide => model.Side is null;

    /// <summary>Gets the contract. Its hash covers the weights, which takes seconds for a large model.</summary>
    public FeatureContract Contract => field ??= CreateContract();

    public int Dimension => model.Dimension;

    public int InputSize { get; }

    /// <summary>Gets the side of the model's input. If the file names a filter, <see cref="Encode"/> resizes tiles to it.</summary>
    public int ModelSide { get; }

    /// <summary>Gets what brings tiles from <see cref="InputSize"/> to <see cref="ModelSide"/>; null if these are equal.</summary>
    public TileResizer? Resizer { get; }

    public Arithmetic Arithmetic => options.Arithmetic;

    public bool IsOnGpu => options.CudaRuntime is not null;

    public int Batch => model.Batch;

    public string Device => field ??= $"{NameDevice()} in {Arithmetic.Word}";

    /// <summary>Gets whether the values of a tile have overflowed in half precision, so that it was repeated in float32.</summary>
    public bool HasOverflowed => model is GpuEncoder { HasOverflowed: true };

    public void Encode(ReadOnlySpan<byte> rgb, Span<float> features)
    {
        var tileBytes = InputSize * InputSize * 3;
        var count = rgb.Length / tileBytes;
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, Batch);
        ArgumentOutOfRangeException.ThrowIfNotEqual(rgb.Length, count * tileBytes);
        ArgumentOutOfRangeException.ThrowIfNotEqual(features.Length, count * Dimension);

        var resizedBytes = ModelSide * ModelSide * 3;
        var resized = Resizer is null ? rgb.ToArray() : new byte[count * resizedBytes];
        for (var tile = 0; tile < count; tile++)
            Resizer?.Resize(rgb[(tile * tileBytes)..], resized.AsSpan(tile * resizedBytes));

        var found = new float[features.Length];
        EncodeResized(resized, found);
        found.CopyTo(features);
    }

    /// <summary>Encodes tiles that already have the <see cref="ModelSide"/>. Several threads may call this at once.</summary>
    /// <exception cref="LamellaException">The runtime has failed, or a feature is not finite.</exception>
    public void EncodeResized(ReadOnlyMemory<byte> tiles, Memory<float> features)
    {
        model.Encode(tiles, features);
        RequireFinite(features.Span);
    }

    public void Dispose()
    {
        if (!isDisposed)
            model.Dispose();
        isDisposed = true;
    }

    private static IModelEncoder Open(byte[] bytes, string path, OnnxEncoderOptions options)
    {
        if (options.Arithmetic == Arithmetic.EightBits)
            return new EightBitEncoder(new StoredVit(bytes, path), options);

        // The graph for GPUs also runs on a processor, which tests use.
        var hasGraphForGpus = options.CudaRuntime is not null && StoredVit.IsIn(bytes);
        if (hasGraphForGpus || options.Arithmetic != Arithmetic.Float32)
            return new GpuEncoder(new StoredVit(bytes, path), options);
        return new GraphEncoder(bytes, path, options);
    }

    private string NameDevice() => IsOnGpu ? CudaDriver.NameFirstCard() : Readable.Counted(options.Threads, "processor thread");

    private FeatureContract CreateContract()
    {
        var resize = InputSize == options.TileSize ? "" : $", resize {ModelSide} linear";
        return new FeatureContract
        {
            EncoderSha256 = EncoderDigest.Create(modelSha256, path, Facts.WeightFiles),
            MicronsPerPixel = options.MicronsPerPixel,
            TileSize = options.TileSize,
            Preprocessing = $"rgb {PixelScale.Of(options.Scaling).Name} nchw, {TileDecoder.PaddingRule}{resize}",
            Dimension = Dimension,
        };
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
}
