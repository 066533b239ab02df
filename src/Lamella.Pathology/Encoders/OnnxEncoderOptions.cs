namespace Lamella.Pathology;

/// <summary>Options for running an ONNX encoder.</summary>
internal sealed record OnnxEncoderOptions
{
    /// <summary>Estimated memory for a tile's intermediate results, as a multiple of its input.</summary>
    public const int ActivationFactor = 32;

    /// <summary>Gets the um/px of the tiles; 0 if unknown. Part of the contract.</summary>
    public required double MicronsPerPixel { get; init; }

    /// <summary>Gets the side of a tile in its own pixels. Part of the contract.</summary>
    public required int TileSize { get; init; }

    /// <summary>Gets the scaling of pixels. Part of the contract.</summary>
    public InputScaling Scaling { get; init; } = InputScaling.Raw;

    /// <summary>Gets the number of tiles per call, 1 to 1,024. Default: 32.</summary>
    public int Batch { get; init; } = 32;

    /// <summary>
    /// Gets the number of threads per call, 1 to 64. Default: one for each core that this process may use. Threads that read tiles share
    /// the cores; they wait while the encoder is behind.
    /// </summary>
    public int Threads { get; init; } = Math.Min(Environment.ProcessorCount, 64);

    /// <summary>Gets the folder of the runtime for the GPU (<see cref="EncoderRuntime"/>); null: the processor.</summary>
    public string? CudaRuntime { get; init; }

    /// <summary>Gets the arithmetic. Any other than float32 needs a vision transformer from published weights.</summary>
    public Arithmetic Arithmetic { get; init; }

    /// <summary>
    /// Gets the memory limit for the tiles of one call in bytes. Default: 2 GiB. A tile is estimated at <see cref="ActivationFactor"/>
    /// times its input (4 bytes * 3 * side * side), without the weights. <see cref="Batch"/> is reduced to fit.
    /// </summary>
    public long MaxMemoryBytes { get; init; } = 2L << 30;
}
