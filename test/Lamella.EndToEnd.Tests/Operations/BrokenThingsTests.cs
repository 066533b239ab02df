namespace Lamella.EndToEnd.Tests;

/// <summary>
/// An administrator at night: ten things are broken one by one; exit code, status, log and metrics each name it by the next check.
/// A test advances the clocks by 20 s, the time between two checks.
/// <code>
/// broken                          looked at     check      code                 log and metrics
/// site killed                     site          running    NotRunning           the site has neither any more: the coordinator logs
///                                                                               the loss and measures the site as not connected
/// site revoked                    site          connected  CallerRefused
/// site's disk full                site          disk       DiskFull
/// coordinator's disk full         coordinator   disk       DiskFull
/// site's clock wrong              site          clock      ClockWrong
/// hospital lost during a run      coordinator   sites,runs                      name the hospital
/// worker dies again and again     site          worker     WorkerDied
/// coordinator unreachable         site          connected  Unreachable
/// confinement missing             site          sandbox    ConfinementMissing
/// another machine has its name    site          ledger     SiteReplaced
/// </code>
/// </summary>
public sealed class BrokenThingsTests : IAsyncDisposable
{
    private const int SiteFailed = 1005, SiteBug = 1006, SiteLost = 2011;
    private const string AnyPort = "127.0.0.1:0";
    private static readonly SiteId Beta = new("beta");

    private readonly SmallFederation study = new() { Training = SmallFederation.Sgd(200, 4) };
    private readonly ManualTime time = new();
    private readonly NetworkFederation federation;
    private SiteProgram? site;

    public BrokenThingsTests() => federation = new NetworkFederation(study) { Metrics = AnyPort, Time = new ManualTime() };

    public async ValueTask DisposeAsync()
    {
        if (site is not null)
            await site.DisposeAsync();
        await federation.DisposeAsync();
        study.Dispose();
    }

    [Fact]
    public async Task A_killed_site()
    {
        await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("beta")).Dispose();
        var folder = federation.PathOf("beta");
        using var process = LamellaProcess.Start("site", "run", folder);
        await process.HearAsync("Connected to the coordinator");
        using var scrape = new Scrape(federation.Coordinator.Operations!);
        Assert.Equal(1, (await scrape.MetricsAsync())["lamella_site_connected{site=\"beta\"}"]);

        await process.KillAsync();
        var (exit, report) = await Monitoring.AskAsync(SiteVerb.Create(), "health", folder);
        var finding = Assert.Single(report.GetProperty("findings").EnumerateArray());
        Assert.Equal((2, "running", ErrorCodes.NotRunning),
            (exit, finding.GetProperty("check").GetString(), finding.GetProperty("code").GetString()));
        await Assert.ThrowsCodeAsync(ErrorCodes.NotRunning, () => Monitoring.AskAsync(SiteVerb.Create(), "status", folder));
        await Assert.ThrowsCodeAsync(ErrorCodes.NotRunning, () => MetricsOfSiteAsync(folder));
        await Eventually.HoldsAsync(() => federation.Coordinator.Log.Any(m => m.Number == SiteLost && m.Message.Contains("beta")));
        Assert.Equal(0, (await scrape.MetricsAsync())["lamella_site_connected{site=\"beta\"}"]);
    }

    [Fact]
    public async Task A_revoked_site()
    {
        var monitoring = await StartSiteAsync();
        await monitoring.PassesAsync("connected");
        await federation.Coordinator.RevokeAsync(Beta, "the key was lost");
        await monitoring.NamesAsync("connected", ErrorCodes.CallerRefused, HealthVerdict.Fail);
    }

    [Fact]
    public async Task A_full_disk_of_a_site()
    {
        using var disk = new SmallDisk(kilobytes: 6_000_000);
        Directory.CreateDirectory(disk.Folder);
        Directory.CreateSymbolicLink(federation.PathOf("beta"), disk.Folder);
        await BeginRunAsync();
        var monitoring = await ReplaceWorkerAsync("sleep 600");
        await monitoring.PassesAsync("disk");
        await site!.Host.WhenAsync(agent => agent.Current is not null);
        disk.Resize(kilobytes: 4096);
        disk.Fill();
        await monitoring.NamesAsync("disk", ErrorCodes.DiskFull, HealthVerdict.Fail);
        disk.MakeRoom();
        disk.Resize(kilobytes: 6_000_000);
        await monitoring.SolvedAsync("disk");
        await StopSiteAsync();
    }

    [Fact]
    public async Task A_full_disk_of_the_coordinator()
    {
        using var disk = new SmallDisk(kilobytes: 4096);
        var clock = new ManualTime();
        await using var coordinator = await RunningCoordinator.StartAsync(
            CoordinatorFolder.Create(disk.Folder, federation.Settings, clock), clock, metrics: AnyPort);
        var monitoring = MonitoringOf(coordinator, disk.Folder, clock);
        await monitoring.PassesAsync("disk");
        disk.Fill();
        await monitoring.NamesAsync("disk", ErrorCodes.DiskFull, HealthVerdict.Fail);
        disk.MakeRoom();
        await monitoring.SolvedAsync("disk");
    }

    [Fact]
    public async Task A_wrong_clock()
    {
        var monitoring = await StartSiteAsync();
        await monitoring.PassesAsync("connected");
        await monitoring.PassesAsync("clock");
        time.Correct(TimeSpan.FromHours(2));
        await monitoring.NamesAsync("clock", ErrorCodes.ClockWrong, HealthVerdict.Fail);
    }

    [Fact]
    public async Task A_hospital_lost_while_a_run_waits_for_it()
    {
        await BeginRunAsync();
        var monitoring = MonitoringOf(federation.Coordinator, federation.PathOf("coordinator"), (ManualTime)federation.Time);
        await monitoring.PassesAsync("sites");
        await federation.StopSiteAsync("beta");
        await monitoring.NamesAsync("sites", "", HealthVerdict.Warn, "beta");
        await monitoring.NamesAsync("runs", "", HealthVerdict.Warn, "beta");
        using var scrape = new Scrape(federation.Coordinator.Operations!);
        Assert.Equal(0, (await scrape.MetricsAsync())["lamella_site_connected{site=\"beta\"}"]);
    }

    [Fact]
    public async Task A_worker_that_dies_again_and_again()
    {
        await BeginRunAsync();
        var monitoring = await ReplaceWorkerAsync("exit 7");
        await monitoring.NamesAsync("worker", ErrorCodes.WorkerDied, HealthVerdict.Warn);
        time.Advance(TimeSpan.FromMinutes(10));
        await Eventually.HoldsAsync(() => site!.Log.Count(m => m.Number == SiteFailed && m.Message.StartsWith(ErrorCodes.WorkerDied)) > 1);
        await monitoring.NamesAsync("worker", ErrorCodes.WorkerDied, HealthVerdict.Warn);
    }

    [Fact]
    public async Task An_unreachable_coordinator()
    {
        var monitoring = await StartSiteAsync();
        await monitoring.PassesAsync("connected");
        await federation.StopCoordinatorAsync();
        await monitoring.NamesAsync("connected", ErrorCodes.Unreachable, HealthVerdict.Fail);
    }

    [Fact]
    public async Task A_missing_confinement()
    {
        if (WorkerSandbox.Detect() is { IsActive: false } none)
            throw new SkipTestException(none.Description);
        var bwrap = federation.PathOf("bwrap");
        File.Copy("/usr/bin/bwrap", bwrap);
        var monitoring = await StartSiteAsync(new LocalExecutor(
            WorkerCommand.Find(), WorkerSandbox.Detect(bwrap), federation.PathOf("beta"), time));
        await monitoring.PassesAsync("sandbox");
        File.Delete(bwrap);
        await monitoring.NamesAsync("sandbox", ErrorCodes.ConfinementMissing, HealthVerdict.Fail);
    }

    [Fact]
    public async Task Another_machine_under_the_name_of_the_site()
    {
        var monitoring = await StartSiteAsync();
        await monitoring.PassesAsync("connected");
        (await federation.JoinAsync(Beta, new SiteFolder(federation.PathOf("another")), replace: true)).Dispose();
        await monitoring.NamesAsync("ledger", ErrorCodes.SiteReplaced, HealthVerdict.Fail);
    }

    [Fact]
    public async Task A_problem_is_named_after_a_check_that_failed()
    {
        var isBroken = false;
        var monitoring = await StartSiteAsync(new LocalExecutor(
            WorkerCommand.Find(), WorkerSandbox.None("it is a test."), federation.PathOf("beta"), time)
        {
            AllowsUnconfinedWork = () => isBroken ? throw new IOException() : true,
        });
        await monitoring.MeasuresAsync("connected", 0);
        isBroken = true;
        time.Advance(Monitoring.Beat);
        await Eventually.HoldsAsync(() => site!.Log.Any(m => m.Number == SiteBug));
        isBroken = false;
        time.Correct(TimeSpan.FromHours(2));
        await monitoring.NamesAsync("clock", ErrorCodes.ClockWrong, HealthVerdict.Fail);
    }

    /// <summary>Starts the coordinator, three sites and a run that takes long.</summary>
    private async Task BeginRunAsync()
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        federation.OnEvent = e =>
        {
            if (e is SiteStarted)
                started.TrySetResult();
        };
        await federation.BeginAsync();
        await started.Task.WaitAsync(Eventually.Longest);
    }

    /// <summary>Restarts site beta with a shell script in its worker's place.</summary>
    private async Task<Monitoring> ReplaceWorkerAsync(string script)
    {
        await federation.StopSiteAsync("beta");
        return await StartSiteAsync(new LocalExecutor(
            new WorkerCommand("/bin/sh", ["-c", script]), WorkerSandbox.None("it is a test."), federation.PathOf("beta"), time)
        {
            AllowsUnconfinedWork = () => true,
        });
    }

    /// <summary>Starts site beta as the program does, and the coordinator where there is none yet.</summary>
    private async Task<Monitoring> StartSiteAsync(IExecutor? executor = null)
    {
        if (federation.Coordinator is null)
            await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("beta")).Dispose();
        var folder = new SiteFolder(federation.PathOf("beta"));
        site = await SiteProgram.StartAsync(folder, time, executor);
        return new Monitoring(SiteVerb.Create, folder.FullName, time, () => site.Log, () => MetricsOfSiteAsync(folder.FullName));
    }

    private async Task StopSiteAsync()
    {
        await site!.DisposeAsync();
        site = null;
    }

    private static Monitoring MonitoringOf(RunningCoordinator coordinator, string folder, ManualTime clock) =>
        new(CoordinatorVerb.Create, folder, clock, () => coordinator.Log, async () =>
        {
            using var scrape = new Scrape(coordinator.Operations!);
            return await scrape.MetricsAsync();
        });

    private static async Task<Dictionary<string, double>> MetricsOfSiteAsync(string folder)
    {
        using var client = SiteVerb.Ask(folder);
        using var page = new MemoryStream();
        await client.CopyAsync("metrics", page, default);
        return Scrape.Parse(Encoding.UTF8.GetString(page.ToArray()));
    }
}
