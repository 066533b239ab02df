namespace Lamella.Faults;

/// <summary>Wrong parts to hand in, to show that the simulator finds them. All empty: the production parts.</summary>
internal sealed record PlantedBug
{
    /// <summary>The rules in use.</summary>
    public IRoundRules Rules { get; init; } = new RoundRules();

    /// <summary>The coordinator's table.</summary>
    public RoundStateMachine Machine { get; init; } = RoundStateMachine.Default;

    /// <summary>The coordinator's store says that an entry is durable when it is not.</summary>
    public bool ForgetsLastAppend { get; init; }

    /// <summary>A site's mask record forgets which data were behind its files.</summary>
    public bool ForgetsData { get; init; }

    /// <summary>A site continues with a mask record from a backup.</summary>
    public bool TrustsRestoredMasks { get; init; }

    /// <summary>Changes the result of a job; told whether the coordinator has been restarted.</summary>
    public Func<RoundJobExecutor, CoordinatorJob, RunPlan, RunState, bool, CoordinatorJobResult> Do { get; init; } =
        (jobs, job, plan, run, _) => jobs.Execute(job, plan, run);
}
