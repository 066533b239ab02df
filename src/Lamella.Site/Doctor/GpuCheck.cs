namespace Lamella.Site;

/// <summary>Checks that NVIDIA's driver starts in a worker's sandbox, and that driver and cards are supported.</summary>
/// <param name="test">Gets what the worker has tried.</param>
/// <param name="hasRuntime">Whether the libraries for encoding are installed.</param>
internal sealed class GpuCheck(Func<Task<SelfTest>> test, bool hasRuntime) : IDoctorCheck
{
    private const string Guide = "docs/guides/administrator/gpu.md";

    /// <summary>ONNX Runtime links this CUDA, which drivers have from this series on. Training needs less of driver and GPU.</summary>
    private const int Cuda = 13, Driver = 580;

    public string Name => "gpu";

    public string? Prerequisite => "sandbox";

    public bool HasTimeout => true;

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        var tried = await test();
        if (tried.CardFault is { } fault)
        {
            return new HealthFinding(Name, HealthVerdict.Warn, $"A worker cannot use the GPU: {fault}.",
                $"Run nvidia-smi, which also creates the driver's devices. A service needs the settings in {Guide}; a cluster, 'gres'.");
        }

        var cards = tried.Cards.Distinct().ToList();
        var obstacles = cards.Select(FindObstacle).OfType<string>().Distinct().ToList();
        if (obstacles.Count > 0)
        {
            return new HealthFinding(Name, HealthVerdict.Warn, string.Join(' ', obstacles),
                $"Encode on the processor, or install a driver and a GPU that {Guide} lists.");
        }

        if (!hasRuntime)
        {
            return new HealthFinding(Name, HealthVerdict.Warn, "The GPU is idle, because the libraries for encoding are missing.",
                $"Install them as the site's user: {CommandName.Current} encoder gpu");
        }

        var descriptions = cards.Select(card => $" {card.Name} (compute capability {card.Capability}, CUDA {card.Cuda}) is supported.");
        return new HealthFinding(Name, HealthVerdict.Pass, $"NVIDIA's driver starts in a worker.{string.Concat(descriptions)}");
    }

    private static string? FindObstacle(NvidiaCard card)
    {
        // No driver helps a GPU for which the runtime has no code.
        if (!card.IsSupported)
            return $"{card.Name} has the compute capability {card.Capability}, and cannot encode. {NvidiaCard.Supported}";
        if (card.Cuda.Major < Cuda)
            return $"Encoding needs driver {Driver} or newer (CUDA {Cuda}), and this one supports CUDA {card.Cuda}.";
        return null;
    }
}
