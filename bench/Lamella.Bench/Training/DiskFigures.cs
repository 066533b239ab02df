namespace Lamella.Bench;

/// <summary>What <see cref="DeepMilBench.RunFromDisk"/> found.</summary>
/// <param name="DiskBagsPerSecond">Bags read anew each time.</param>
internal sealed record DiskFigures(double DiskBagsPerSecond, double MemoryBagsPerSecond);
