namespace Lamella.Storage;

/// <summary>A GPU as NVIDIA's driver describes it.</summary>
/// <param name="Capability">Its compute capability, which names its generation.</param>
/// <param name="Cuda">The newest version of CUDA that its driver supports.</param>
internal sealed record NvidiaCard(string Name, Version Capability, Version Cuda);
