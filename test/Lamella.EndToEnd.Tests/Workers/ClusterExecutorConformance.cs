namespace Lamella.EndToEnd.Tests;

/// <summary>What holds for workers on this machine holds for those on a cluster, whatever fails there.</summary>
[Collection(nameof(OnCluster))]
public sealed class ClusterExecutorConformance(SlurmCluster cluster) : ExecutorConformance
{
    [Fact]
    public async Task A_site_that_was_killed_finds_its_job_and_submits_nothing_twice()
    {
        using var medium = NewMedium();
        using var killed = new ManualResetEventSlim();
        await using var before = medium.Open();
        var job = medium.NewJob();
        var first = new TaskCompletionSource();

        // The first executor hears no more after one step, as if its process had ended then.
        var lost = Task.Run(() => before.RunAsync(job, _ =>
        {
            first.TrySetResult();
            killed.Wait(Eventually.Longest);
            throw new OperationCanceledException();
        }, default));
        await first.Task.WaitAsync(Eventually.Longest);
        var known = cluster.JobNames();

        await using var after = medium.Open();
        var end = Assert.IsType<JobCompleted>(await after.RunAsync(job, _ => { }, default).WaitAsync(Eventually.Longest));
        Assert.Equal(medium.Expected(), end.Result.Update);
        Assert.Empty(cluster.JobNames().Except(known));
        killed.Set();
        await Assert.ThrowsAsync<OperationCanceledException>(() => lost);
    }

    [Fact]
    public void A_job_in_a_hidden_partition_is_found_by_an_account_without_privileges()
    {
        var (submit, state, cancel) = (cluster.Settings with { Slurm = new() { Partition = "hidden" } }).GetCommands();
        static string Run(string command, params string[] through) =>
            ProgramRun.Of("setpriv", [.. through, "sh", "-c", command.Replace("{name}", "out-of-sight")]).Output.Trim();
        Run(submit.Replace("{script}", "--hold --wrap=true"));
        Assert.Equal("PENDING", Run(state, "--reuid=65534"));
        Assert.Empty(Run(state.Replace(" --all", ""), "--reuid=65534"));
        Run(cancel);
    }

    [Fact]
    public async Task A_controller_that_restarts_disturbs_no_job()
    {
        using var medium = NewMedium();
        await using var executor = medium.Open();
        var end = await executor.RunAsync(medium.NewJob(), step => KillController(step.Done), default).WaitAsync(Eventually.Longest);
        Assert.Equal(medium.Expected(), Assert.IsType<JobCompleted>(end).Result.Update);
    }

    [Fact]
    public async Task A_node_that_fails_is_the_reason_and_the_next_job_runs()
    {
        using var medium = NewMedium();
        await using var executor = medium.Open();
        try
        {
            var failing = executor.RunAsync(medium.NewEndlessJob(), step => FailNode(step.Done), default);
            var failed = await failing.WaitAsync(Eventually.Longest);
            Assert.Equal("its node failed", Assert.IsType<WorkerCrashed>(failed).Cause);
        }
        finally
        {
            // The other tests need it.
            cluster.SetNode(isUp: true);
        }

        var end = await executor.RunAsync(medium.NewJob(), _ => { }, default).WaitAsync(Eventually.Longest);
        Assert.Equal(medium.Expected(), Assert.IsType<JobCompleted>(end).Result.Update);
    }

    [Fact]
    public async Task Studies_that_take_turns_keep_their_places_on_the_cluster()
    {
        using var medium = NewMedium();
        await using var executor = medium.Open();
        var (first, second, known) = (medium.NewJob(), medium.NewJob(), cluster.JobNames());
        foreach (var job in new[] { first, second, first, second })
            Assert.IsType<JobCompleted>(await executor.RunAsync(job, _ => { }, default).WaitAsync(Eventually.Longest));
        Assert.Equal(2, cluster.JobNames().Except(known).Count());
    }

    internal override ExecutorMedium NewMedium() => new WorkerSite { Cluster = cluster };

    private void FailNode(int step)
    {
        if (step == 1)
            cluster.SetNode(isUp: false);
    }

    private void KillController(int step)
    {
        if (step == 1)
            cluster.KillController();
    }
}
