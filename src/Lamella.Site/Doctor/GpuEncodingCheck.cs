namespace Lamella.Site;

/// <summary>Checks that a worker encodes the reference tile with the installed runtime for NVIDIA GPUs.</summary>
/// <param name="encode">Lets a worker try it.</param>
internal sealed class GpuEncodingCheck(Func<Task> encode) : IDoctorCheck
{
    public string Name => "gpu-encoding";

    public string? Prerequisite => "sandbox";

    public bool HasTimeout => true;

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        try
        {
            await encode();
            return new HealthFinding(Name, HealthVerdict.Pass, "A worker encodes the reference tile on the GPU.");
        }
        catch (LamellaException fault)
        {
            return new HealthFinding(Name, HealthVerdict.Warn, fault.Fault, fault.Remedy.ReplaceLineEndings(" "));
        }
    }
}
