namespace Lamella.Storage;

/// <summary>A GPU as NVIDIA's driver describes it.</summary>
/// <param name="Capability">Its compute capability, which names its generation.</param>
/// <param name="Cuda">The newest version of CUDA that its driver supports.</param>
internal sealed record NvidiaCard(string Name, Version Capability, Version Cuda)
{
    /// <summary>Names the GPUs for which ONNX Runtime's package has kernels.</summary>
    public const string Supported = "Lamella supports the compute capabilities 7.5, 8.x, 9.0 and 12.x, such as T4, A100, L40S, H100, H200 "
        + "and RTX 20 to 50. It does not support the V100, B200 and B300.";

    /// <summary>Gets whether it is one of them. A kernel also runs on the later GPUs of its major version.</summary>
    internal bool IsSupported => Capability is { Major: 7, Minor: 5 } or { Major: 8 or 9 or 12 };
}
