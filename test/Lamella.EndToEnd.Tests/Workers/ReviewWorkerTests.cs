namespace Lamella.EndToEnd.Tests;

/// <summary>The worker of a review, which waits for its study.</summary>
public sealed class ReviewWorkerTests : IAsyncDisposable
{
    private readonly WorkerSite site = new();
    private readonly ManualTime time = new();
    private readonly LocalExecutor executor;
    private readonly JobFolder study;

    public ReviewWorkerTests()
    {
        executor = new LocalExecutor(WorkerCommand.Find(), WorkerSandbox.Detect(), site.Home, time);
        study = site.NewJob();
    }

    private string Jobs => Path.GetDirectoryName(study.FullName)!;

    private RunJob Round => (RunJob)study.ReadJob();

    [Fact]
    public async Task It_trains_the_first_round_with_the_bytes_of_a_new_worker()
    {
        var reviewer = await ReviewAsync();

        Assert.Equal(site.Expected(), await TrainAsync());
        Assert.Equal([reviewer], site.Workers());
        Assert.Equal([study.FullName], Directory.GetDirectories(Jobs));
    }

    [Fact]
    public async Task It_is_replaced_if_another_file_has_taken_the_place_of_its_table()
    {
        var reviewer = await ReviewAsync();
        var table = Round.Map.Tables[0].File;
        File.WriteAllLines(table + ".new", File.ReadAllLines(table).SkipLast(12));
        File.Move(table + ".new", table, overwrite: true);

        await TrainAsync();

        Assert.NotEqual(reviewer, Assert.Single(site.Workers()));
    }

    [Fact]
    public async Task It_ends_without_a_trace_if_its_study_does_not_begin()
    {
        await ReviewAsync();
        var others = Directory.GetDirectories(Jobs).Except([study.FullName]);
        Assert.Empty(others.SelectMany(folder => Directory.GetFiles(folder, "*", SearchOption.AllDirectories)));

        time.Advance(LocalExecutor.MaxWait);

        await Eventually.HoldsAsync(() => site.Workers().Count == 0 && Directory.GetDirectories(Jobs).Length == 1);
    }

    public async ValueTask DisposeAsync()
    {
        await executor.DisposeAsync();
        site.Dispose();
    }

    /// <returns>The worker's process.</returns>
    private async Task<int> ReviewAsync()
    {
        Assert.SkipUnless(WorkerSandbox.Detect().IsActive, "it takes bubblewrap");
        var job = new DescribeJob { Map = Round.Map, MapFile = Round.MapFile, MapText = File.ReadAllText(Round.MapFile), Salt = "00" };
        var questions = new WorkerQuestions(executor, Jobs) { Successor = study };
        await questions.AskAsync(job, result => result.Cohort, progress: null, CancellationToken.None);
        return Assert.Single(site.Workers());
    }

    private async Task<UpdateMade?> TrainAsync() =>
        Assert.IsType<JobCompleted>(await executor.RunAsync(study, _ => { }, CancellationToken.None)).Result.Update;
}
