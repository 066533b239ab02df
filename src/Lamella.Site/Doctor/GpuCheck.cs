namespace Lamella.Site;

/// <summary>Checks that NVIDIA's driver starts in a worker's sandbox, and that driver and cards are new enough.</summary>
/// <param name="test">Gets what the worker has tried.</param>
internal sealed class GpuCheck(Func<Task<SelfTest>> test) : IDoctorCheck
{
    private const string Guide = "docs/guides/administrator/gpu.md";

    /// <summary>ONNX Runtime links CUDA 13, and libtorch CUDA 12.8. A driver runs every minor version of a CUDA that it supports.</summary>
    private static readonly Need[] Needs =
    [
        new("Encoding", Cuda: 13, Driver: 580, Capability: new Version(7, 5)),
        new("Training", Cuda: 12, Driver: 525, Capability: new Version(7, 0)),
    ];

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
        var obstacles = cards.SelectMany(ListObstacles).Distinct().ToList();
        if (obstacles.Count > 0)
        {
            return new HealthFinding(Name, HealthVerdict.Warn, string.Join(' ', obstacles),
                $"Use the processor for that work (device cpu), or install a driver and a card that {Guide} lists.");
        }

        var descriptions = cards.Select(card => $" {card.Name} (compute capability {card.Capability}, CUDA {card.Cuda}) is new enough.");
        return new HealthFinding(Name, HealthVerdict.Pass, $"NVIDIA's driver starts in a worker.{string.Concat(descriptions)}");
    }

    private static IEnumerable<string> ListObstacles(NvidiaCard card)
    {
        foreach (var need in Needs)
        {
            // No driver helps a card that is too old.
            if (card.Capability < need.Capability)
                yield return $"{need.Work} needs compute capability {need.Capability}, and {card.Name} has {card.Capability}.";
            else if (card.Cuda.Major < need.Cuda)
                yield return $"{need.Work} needs driver {need.Driver} or newer (CUDA {need.Cuda}), and this one supports CUDA {card.Cuda}.";
        }
    }

    /// <param name="Driver">The first series of drivers that supports this CUDA.</param>
    private sealed record Need(string Work, int Cuda, int Driver, Version Capability);
}
