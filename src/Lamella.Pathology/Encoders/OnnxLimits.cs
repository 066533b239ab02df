namespace Lamella.Pathology;

/// <summary>Limits for ONNX files. The defaults allow the largest vision transformers that fit into one file.</summary>
internal sealed record OnnxLimits
{
    /// <summary>Minimum ir_version.</summary>
    public const int MinIrVersion = 3;

    /// <summary>The highest ir_version that is known to run.</summary>
    public const int MaxIrVersion = 13;

    /// <summary>Minimum version of the standard operators that ONNX Runtime supports.</summary>
    public const int MinOpset = 7;

    /// <summary>The highest version of the standard operators that is known to run.</summary>
    public const int MaxOpset = 26;

    /// <summary>Gets the maximum file size in bytes. Default: just under 2 GiB, the limit of protobuf and of arrays.</summary>
    public long MaxFileBytes { get; init; } = Array.MaxLength;

    /// <summary>Gets the maximum number of nodes in all graphs. Default: 100,000.</summary>
    public int MaxNodes { get; init; } = 100_000;

    /// <summary>Gets the maximum nesting of messages, at most 64; a subgraph takes three levels. Default: 32.</summary>
    public int MaxDepth { get; init; } = 32;

    /// <summary>Gets the maximum size of a text in bytes. Default: 1 MiB.</summary>
    public int MaxTextBytes { get; init; } = 1 << 20;

    /// <summary>Gets the maximum number of fields, each of which becomes an object in the runtime. Default: 4,000,000.</summary>
    public int MaxParts { get; init; } = 4_000_000;
}
