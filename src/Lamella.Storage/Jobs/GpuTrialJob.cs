namespace Lamella.Storage;

/// <summary>Encodes the reference tile with the <see cref="JobSpec.CudaRuntime"/>. If that fails, the job is refused.</summary>
internal sealed record GpuTrialJob : JobSpec
{
    public static JobAnswer<GpuTrialPassed> Answer { get; } = new();
}

internal sealed record GpuTrialPassed(string Gpu);
