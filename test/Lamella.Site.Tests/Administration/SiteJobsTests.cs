using Microsoft.Extensions.Logging.Abstractions;

namespace Lamella.Site.Tests;

public sealed class SiteJobsTests : FolderTests
{
    [Fact]
    public async Task A_restart_resumes_an_interrupted_job_lists_a_cancelled_one_and_skips_a_damaged_file()
    {
        var log = NullLogger<SiteAdministration>.Instance;
        var saved = new SavedJobs<SiteJob>(PathOf("jobs"), ".job", log);
        void Save(SiteJob job) => saved.Save(job.Id, job);
        await using (var before = new SiteJobs(TimeProvider.System, log))
        {
            before.Add("a", before.Create("interrupted", "test"), WaitAsync, Save);
            await before.CancelAsync(before.Add("b", before.Create("cancelled", "test"), WaitAsync, Save).Id);
        }

        await File.WriteAllTextAsync(PathOf("jobs", "damaged.job"), "{");
        await using var after = new SiteJobs(TimeProvider.System, log);
        saved.List().ForEach(job => after.Add(job.Id, job, (_, _) => Task.FromResult<(string, object?)>(("resumed", null)), Save));
        await Eventually.HoldsAsync(() => after.List().TrueForAll(job => job.State != SiteJobState.Running));

        Assert.Equal([("cancelled", SiteJobState.Cancelled, ""), ("interrupted", SiteJobState.Done, "resumed")],
            saved.List().Select(job => (job.Title, job.State, job.Outcome)).Order());
        Assert.Equal(2, after.List().Count);
    }

    private static Task<(string, object?)> WaitAsync(Action<JobProgress> progress, CancellationToken cancellation) =>
        new TaskCompletionSource<(string, object?)>().Task.WaitAsync(cancellation);
}
