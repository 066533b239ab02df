namespace Lamella.Pathology;

/// <summary>The device that runs an ONNX encoder.</summary>
internal enum EncoderDevice
{
    /// <summary>The NVIDIA card if this machine has one and its runtime is installed, else the processor.</summary>
    Auto,

    /// <summary>The processor.</summary>
    Cpu,

    /// <summary>An NVIDIA card.</summary>
    Cuda,
}
