using Xunit;

namespace Lamella.Testing;

/// <summary>What every executor keeps to.</summary>
public abstract class ExecutorConformance
{
    private const long MaxMemoryGrowth = 64 << 20;

    [Fact]
    public async Task A_job_gives_its_result_and_its_steps_in_order_and_again_the_same()
    {
        using var medium = NewMedium();
        await using var executor = medium.Open();
        var job = medium.NewJob();
        var steps = new List<JobProgress>();
        var update = await UpdateOf(executor, job, steps.Add);
        Assert.Equal(medium.Expected(), update);
        Assert.Equal(Enumerable.Range(1, steps[0].Steps), steps.Select(s => s.Done));
        Assert.Equal(update, await UpdateOf(executor, job, _ => Assert.Fail("nothing is trained twice")));
    }

    [Fact]
    public async Task A_cancelled_job_commits_nothing_and_can_be_asked_again()
    {
        using var medium = NewMedium();
        await using var executor = medium.Open();
        var endless = medium.NewEndlessJob();
        await CancelAsync(executor, endless);
        Assert.Empty(Committed(endless));

        // This one may be over before the executor hears that it is to stop.
        var job = medium.NewJob();
        await CancelAsync(executor, job);
        Assert.Equal(medium.Expected(), await UpdateOf(executor, job));
    }

    [Fact]
    public async Task A_killed_worker_is_a_result_and_a_retry_gives_the_same_bytes()
    {
        using var medium = NewMedium();
        await using var executor = medium.Open();

        // A job may be over before its first step is heard of, and then nothing was killed.
        var (job, end) = await KillAsync();
        for (var tries = 1; end is JobCompleted && tries < 10; tries++)
            (job, end) = await KillAsync();
        var died = Assert.IsType<WorkerCrashed>(end);
        Assert.Contains("killed", died.Cause);
        Assert.True(died.Last?.Done >= 1);
        Assert.Equal(medium.Expected(), await UpdateOf(executor, job));

        async Task<(JobFolder, JobOutcome)> KillAsync()
        {
            var next = medium.NewJob();
            return (next, await Bounded(executor.RunAsync(next, step => KillAt(medium, step), default)));
        }
    }

    [Fact]
    public async Task Output_that_no_worker_writes_is_a_result()
    {
        using var medium = NewMedium();
        foreach (var garbage in new[] { "hello", "{\"done\":1}", "{\"end\":\"another\"}", "[]", "null",
            "{\"done\":2,\"steps\":1,\"loss\":0}" })
        {
            await using var executor = medium.OpenScript($"read job; echo '{garbage}'; read never");
            Assert.IsType<WorkerCrashed>(await Bounded(executor.RunAsync(medium.NewJob(), _ => { }, default)));
        }
    }

    [Fact]
    public async Task A_worker_that_is_killed_within_a_line_is_reported_as_killed()
    {
        using var medium = NewMedium();
        await using var executor = medium.OpenScript("read job; printf '{\"done\":1,'; kill -9 $$");

        var end = await Bounded(executor.RunAsync(medium.NewJob(), _ => { }, default));

        Assert.Contains("killed", Assert.IsType<WorkerCrashed>(end).Cause);
    }

    [Fact]
    public async Task A_worker_that_ends_without_an_answer_is_a_result_with_the_end_of_what_it_said()
    {
        using var medium = NewMedium();
        await using var executor = medium.OpenScript("read job; echo '{\"done\":3,\"steps\":9,\"loss\":0.5}'; echo why >&2; exit 7");
        var died = Assert.IsType<WorkerCrashed>(await Bounded(executor.RunAsync(medium.NewJob(), _ => { }, default)));
        Assert.Equal(("it ended with exit code 7", 3), (died.Cause, died.Last?.Done));
    }

    [Fact]
    public async Task A_worker_that_never_answers_can_be_cancelled()
    {
        using var medium = NewMedium();
        await using var executor = medium.OpenScript("read job; echo '{\"done\":1,\"steps\":9,\"loss\":0.5}'; read never");
        using var stop = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => Bounded(executor.RunAsync(medium.NewJob(), _ => stop.Cancel(), stop.Token)));
    }

    [Fact]
    public async Task A_flood_of_output_takes_no_memory()
    {
        using var medium = NewMedium();
        foreach (var flood in new[] { "exec yes", "exec cat /dev/urandom", "while :; do printf %8000d 1; printf %8000d 1 >&2; done" })
        {
            await using var executor = medium.OpenScript($"read job; {flood}");
            var before = GC.GetTotalAllocatedBytes();
            Assert.IsType<WorkerCrashed>(await Bounded(executor.RunAsync(medium.NewJob(), _ => { }, default)));
            Assert.True(GC.GetTotalAllocatedBytes() - before < MaxMemoryGrowth);
        }
    }

    [Fact]
    public async Task Files_that_no_job_declares_are_a_result_and_are_gone()
    {
        using var medium = NewMedium();
        var job = medium.NewJob();
        File.CreateSymbolicLink(Path.Combine(job.OutFolder, "result.json"), "/etc/passwd");
        await using var executor = medium.OpenScript(
            $"read job; : > '{job.OutFolder}/more'; echo '{{\"end\":\"{job.GetJobId()}\"}}'; read never");
        Assert.IsType<WorkerCrashed>(await Bounded(executor.RunAsync(job, _ => { }, default)));
        Assert.Empty(Directory.EnumerateFileSystemEntries(job.OutFolder));
    }

    /// <summary>A new study at a site.</summary>
    internal abstract ExecutorMedium NewMedium();

    private static void KillAt(ExecutorMedium medium, JobProgress step)
    {
        if (step.Done == 1)
            medium.KillWorker();
    }

    private static async Task CancelAsync(IExecutor executor, JobFolder job)
    {
        using var stop = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Bounded(executor.RunAsync(job, _ => stop.Cancel(), stop.Token)));
    }

    private static async Task<Federation.UpdateMade?> UpdateOf(IExecutor executor, JobFolder job,
        Action<JobProgress>? progress = null) =>
        Assert.IsType<JobCompleted>(await Bounded(executor.RunAsync(job, progress ?? (_ => { }), default))).Result.Update;

    private static Task<JobOutcome> Bounded(Task<JobOutcome> end) => end.WaitAsync(Eventually.Longest);

    private static IEnumerable<string> Committed(JobFolder job) =>
        Directory.Exists(job.StateFolder) ? Directory.EnumerateDirectories(job.StateFolder, "round-*", SearchOption.AllDirectories) : [];
}
