namespace Lamella.Simulation;

/// <summary>Options of a simulated study. Only <see cref="CudaRuntime"/> changes its results, in the last digits.</summary>
public sealed record SimulationOptions
{
    /// <summary>Gets the output folder; empty, or with the same study.</summary>
    public required string Output { get; init; }

    /// <summary>Gets the seeds; empty: the protocol's.</summary>
    public IReadOnlyList<ulong> Seeds { get; init; } = [];

    /// <summary>Gets how many trainings run at once, each on its own thread.</summary>
    public int Parallel { get; init; } = 1;

    /// <summary>Gets the memory for cached bags, in MiB; other bags are streamed from disk.</summary>
    public int BagCacheMegabytes { get; init; } = 1024;

    /// <summary>Gets the folder of the tensor engine for NVIDIA cards (<see cref="TrainingRuntime"/>); null: the processor.</summary>
    public string? CudaRuntime { get; init; }

    /// <summary>Gets the policy of every site; null allows everything. With one, the simulation refuses what hospitals would.</summary>
    internal SitePolicy? Policy { get; init; }

    /// <summary>Gets the command line without seeds, for the report; may be empty.</summary>
    public string Command { get; init; } = "";

    /// <summary>Gets whether the data are synthetic; the report says so first.</summary>
    public bool SyntheticData { get; init; }

    /// <summary>Gets the receiver of progress reports; must be thread-safe.</summary>
    public ISimulationProgress Progress { get; init; } = new SilentProgress();

    /// <summary>Gets the clock for durations in the results.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Gets whether the caller has shown the warnings about ids, exclusions and bags.</summary>
    internal bool HasShownInventory { get; init; }

    /// <summary>Gets how many studies a pilot's project has tried, with this one.</summary>
    internal int TriedStudies { get; init; }

    /// <inheritdoc cref="StudyCourse.IsOfPilot"/>
    internal bool IsOfPilot { get; init; }

    /// <inheritdoc cref="StudyCourse.Seen"/>
    internal SeenResults? Seen { get; init; }

    /// <summary>Gets the folders of a pilot's replaced results. Their models are taken if only the analyses have changed.</summary>
    internal ImmutableArray<string> EarlierResults { get; init; } = [];

    /// <summary>Gets further doubts about the data, which the report repeats.</summary>
    internal ImmutableArray<string> Doubts { get; init; } = [];

    private sealed class SilentProgress : ISimulationProgress;
}
