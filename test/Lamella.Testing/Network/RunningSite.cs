using System.Net;
using Microsoft.Extensions.Logging.Abstractions;

namespace Lamella.Testing;

/// <summary>
/// A site that has joined, with the production host and connection; what its worker does is given. Its patients exist in memory: their
/// cohort is a name.
/// </summary>
internal sealed class RunningSite : IExecutor
{
    private static readonly string Fingerprint = new('0', 64);

    private readonly Func<RoundJob, JobFolder, Action<JobProgress>, CancellationToken, UpdateMade> train;
    private readonly SiteWorker worker;
    private readonly SiteFolder folder;

    /// <summary>Starts the site.</summary>
    /// <param name="train">Does the work of a round, and writes the update where the job folder has it.</param>
    /// <param name="proxy">The hospital's proxy; null: none.</param>
    public RunningSite(
        SiteFolder folder, Func<RoundJob, JobFolder, Action<JobProgress>, CancellationToken, UpdateMade> train, TimeProvider time,
        IWebProxy? proxy = null)
    {
        (this.folder, this.train) = (folder, train);
        Identity = SiteIdentity.Open(folder.Identity);
        if (!File.Exists(folder.Policy))
            OpenPolicy.Write(folder.Policy);
        worker = new SiteWorker(folder, Identity.Site, this, new CohortService(folder, this), time);
        var policies = new SitePolicies(folder.Policy, Identity.Address, time, new PurgeRecords(folder));
        Host = new SiteHost(
            new SiteComponents(folder, Identity, policies, worker, time, NullLogger.Instance) { Proxy = proxy });
        _ = Host.StartAsync(CancellationToken.None);
    }

    /// <summary>The production host.</summary>
    public SiteHost Host { get; }

    public SiteIdentity Identity { get; }

    public string Description => "in the test's own process";

    /// <summary>Binds a study to the site's patients, as an approval does.</summary>
    public void Bind(string study)
    {
        new CohortStore(folder).Save(new SiteCohort
        {
            Name = "all",
            MapText = "tables: [{file: none.csv, patient: id}]",
            MapFile = "map.yaml",
            Folder = folder.FullName,
            Salt = Fingerprint,
            Added = DateTimeOffset.UnixEpoch,
        });
        new StudyCohorts(folder).Bind(study, "all", Fingerprint);
    }

    public Task<JobOutcome> RunAsync(JobFolder job, Action<JobProgress> progress, CancellationToken cancellation) => Task.Run<JobOutcome>(
        () => new JobCompleted(job.ReadJob() switch
        {
            DescribeJob describe => new JobResult(job.GetJobId()) { Cohort = Describe(describe) },
            RoundJob round => new JobResult(job.GetJobId()) { Update = train(round, job, progress, cancellation) },
            var other => throw new NotSupportedException(other.GetType().Name),
        }),
        cancellation);

    public Task ReleaseAsync(JobFolder job) => Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        worker.Dispose();
        Identity.Dispose();
    }

    private static CohortDescription Describe(DescribeJob asked) =>
        new(Fingerprint, [],
            [.. (asked.Study?.ReadProtocol().Seeds ?? []).Select(seed => new SplitDescription(seed, 0, 0, 0, [], [], []))], null);
}
