namespace Lamella.Storage;

/// <summary>The device that trains and applies models. It is a site's own choice, which no study knows.</summary>
internal enum TrainingDevice
{
    /// <summary>The processor.</summary>
    Cpu,

    /// <summary>The NVIDIA card if this machine has one and the tensor engine for it is installed, else the processor.</summary>
    Auto,

    /// <summary>An NVIDIA card.</summary>
    Cuda,
}
