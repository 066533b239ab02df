using System.Security.Cryptography.X509Certificates;

namespace Lamella.Site;

/// <summary>Lists the doctor's checks in their order.</summary>
internal static class DoctorChecks
{
    /// <summary>How long a short job may wait in a cluster's queue.</summary>
    private static readonly TimeSpan MaxQueueTime = TimeSpan.FromMinutes(5);

    /// <summary>Creates all checks for a site on this machine.</summary>
    /// <param name="folder">The site's folder, which need not exist yet.</param>
    /// <param name="address">The coordinator's address, host:port; null when unknown.</param>
    /// <param name="authority">The federation's authority; null before joining.</param>
    /// <param name="proxy">The hospital's proxy, with user and password if necessary; null for none.</param>
    /// <param name="needed">Bytes that this site's studies need at most.</param>
    /// <param name="getStatus">Gets the running site's status; null before joining.</param>
    public static IReadOnlyList<IDoctorCheck> Of(string folder, string? address, X509Certificate2? authority, Uri? proxy, long needed,
        Func<CancellationToken, Task<SiteStatus?>> getStatus, TimeProvider time)
    {
        var place = Path.GetFullPath(folder);
        var policies = new SitePolicies(Path.Combine(place, SiteFolder.PolicyName), address ?? "", time);
        var confinement = new Lazy<WorkerSandbox>(WorkerSandbox.Detect);
        Task<T> AskAsync<T>(Func<SiteSettings, JobSpec> job, Func<JobResult, T?> read)
            where T : class => AskWorkerAsync(place, confinement.Value, policies, time, job, read);

        var test = new Lazy<Task<SelfTest>>(() => AskAsync(
            settings => new SelfTestJob { CudaRuntime = settings.FindCudaRuntime(), TriesCard = HasCard(place) },
            result => result.SelfTest));
        var checks = new List<IDoctorCheck>(ServiceCheck.CreateAll(getStatus))
        {
            new KeyCheck(Path.Combine(place, SiteFolder.IdentityName), time),
            new PolicyCheck(Path.Combine(place, SiteFolder.PolicyName), authority is null ? null : address),
            new DiskCheck(place, DiskCheck.GetFreeSiteBytes, needed),
            MachineCheck.ForThisMachine(),
            new SettingsCheck(Path.Combine(place, SiteFolder.SettingsName)),
            new SandboxCheck(() => confinement.Value, policies.AllowsUnconfinedWork),
            new JobsCheck(place),
            new EngineCheck(() => test.Value),
            new SlideLibraryCheck(() => test.Value),
            new LibrariesCheck(() => test.Value),
        };
        var runtime = CardLibraries.CudaEncoders.Find(LamellaHome.Folder());
        if (HasCard(place))
            checks.Add(new GpuCheck(() => test.Value, hasRuntime: runtime is not null));
        if (runtime is not null)
            checks.Add(new GpuEncodingCheck(() => AskAsync(_ => new GpuTrialJob { CudaRuntime = runtime }, GpuTrialJob.Answer.Read)));
        if (address is not null)
            checks.AddRange(CreateConnectionChecks(new CoordinatorProbe(address, proxy, authority), proxy is not null, time));
        return checks;
    }

    public static IReadOnlyList<IDoctorCheck> CreateConnectionChecks(CoordinatorProbe probe, bool isThroughProxy, TimeProvider time) =>
        [new NameCheck(probe), new ConnectionCheck(probe), new ProxyCheck(probe, isThroughProxy), new TlsCheck(probe), new PinCheck(probe),
            new ClockCheck(probe, time)];

    /// <summary>Gets whether jobs run where there should be an NVIDIA card.</summary>
    private static bool HasCard(string site)
    {
        try
        {
            var settings = SiteSettings.Read(Path.Combine(site, SiteFolder.SettingsName));
            return settings.FindCudaRuntime() is not null || (settings.Cluster is null && CardLibraries.HasNvidiaCard);
        }
        catch (LamellaException)
        {
            // The check of the settings reports it.
            return false;
        }
    }

    /// <summary>Runs a worker where the site's jobs run: on this machine, or on the cluster.</summary>
    private static async Task<T> AskWorkerAsync<T>(string site, WorkerSandbox confinement, SitePolicies policies, TimeProvider time,
        Func<SiteSettings, JobSpec> createJob, Func<JobResult, T?> read)
        where T : class
    {
        var settings = SiteSettings.Read(Path.Combine(site, SiteFolder.SettingsName));
        var cluster = settings.Cluster;
        var folder = cluster is null ? TemporarySpace.CreateFolder()
            : Path.Combine(new SiteFolder(site).RequirePrivateJobs(), "doctor");
        DurableFile.CreateFolder(folder);
        var timeout = cluster is null ? SiteDoctor.DefaultTimeout : MaxQueueTime;
        using var limit = new CancellationTokenSource(timeout, time);
        try
        {
            await using IExecutor executor = cluster is null
                ? new LocalExecutor(WorkerCommand.Find(), confinement, folder, time)
                {
                    AllowsUnconfinedWork = policies.AllowsUnconfinedWork,
                }
                : new ClusterExecutor(cluster, WorkerCommand.Find(), confinement, site, time)
                {
                    AllowsUnconfinedWork = policies.AllowsUnconfinedWork,
                };
            return await new WorkerQuestions(executor, folder).AskAsync(createJob(settings), read, null, limit.Token);
        }
        catch (OperationCanceledException)
        {
            throw new LamellaException(ErrorCodes.WorkerDied, $"The worker did not answer within {timeout.TotalSeconds:0} seconds.",
                cluster is null ? "Try again."
                    : "Check whether the cluster's queue has room for a short job. Then try again.");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
