namespace Lamella.Coordinator;

/// <summary>Runs the coordinator's jobs: in a background thread, or with a virtual delay in the simulator.</summary>
internal interface IJobRunner
{
    /// <summary>
    /// Starts a job; its result goes to <see cref="FederationCoordinator.CompleteJob"/> later, never before this method returns. After a
    /// crash, the next coordinator starts the job again.
    /// </summary>
    /// <param name="run">The run's current state; immutable.</param>
    void Start(CoordinatorJob job, RunPlan plan, RunState run);

    /// <summary>
    /// Runs a job on the caller's thread if it is short, so that its result is stored in the same flush as its cause. A job only adds
    /// blobs, so it does no harm if that flush fails.
    /// </summary>
    /// <returns>The result; null if the job must be started.</returns>
    CoordinatorJobResult? RunIfShort(CoordinatorJob job, RunPlan plan, RunState run) => null;
}
