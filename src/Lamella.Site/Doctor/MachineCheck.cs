namespace Lamella.Site;

/// <summary>Checks processor cores and memory.</summary>
/// <param name="cores">Number of cores that the program may use.</param>
/// <param name="memory">Bytes of memory that the program may use.</param>
internal sealed class MachineCheck(int cores, long memory) : IDoctorCheck
{
    /// <summary>The check warns below this, because studies with slides may need more.</summary>
    public const long GoodMemory = 4_000_000_000;

    public string Name => "machine";

    public string? Prerequisite => null;

    public static MachineCheck ForThisMachine() => new(Environment.ProcessorCount, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);

    public Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        var words = $"{cores} {(cores == 1 ? "core" : "cores")}, {memory / 1e9:0.#} GB of memory.";
        return Task.FromResult(cores < 2 || memory < GoodMemory
            ? new HealthFinding(Name, HealthVerdict.Warn, words,
                "Training will be slow, and studies with many tiles may need more memory. Use at least two cores and 4 GB.")
            : new HealthFinding(Name, HealthVerdict.Pass, words));
    }
}
