using System.Diagnostics;

namespace Lamella.Site.Tests;

/// <summary>Schedulers that run a job in other ways than Slurm, by commands that stand in for them.</summary>
public sealed class ClusterWorkerTests : FolderTests
{
    [Theory]
    [InlineData("{script}")]
    [InlineData("{script}; {script}")]
    public async Task A_worker_starts_once_whether_or_not_the_scheduler_starts_its_script_again(string start)
    {
        var job = NewJob();
        var scheduler = SchedulerOf(start + " # {name}");
        var command = new ProcessStartInfo("/bin/sh", ["-c", $"echo >> {PathOf("starts")}; grep -c '' {PathOf("starts")}"]);
        await using var worker =
            new ClusterWorker(scheduler, job, data: null, ClusterScript.Write(command, []), disk: null, TimeProvider.System);
        await worker.SendAsync(job.FullName, default);
        Assert.Equal("1", await worker.ReadLineAsync(default));
        Assert.Null(await worker.ReadLineAsync(default));
    }

    [Fact]
    public async Task A_job_gets_whole_lines_from_a_file_that_shows_them_only_when_it_is_opened_again()
    {
        var job = NewJob();
        var script = ClusterScript.Write(new ProcessStartInfo("/bin/sh", ["-c", "for n in 1 2 3; do read job; echo $job; done"]), []);
        var scheduler = SchedulerOf("{script} > /dev/null 2>&1 & # {name}", "echo RUNNING # {name}");
        await using var worker = new ClusterWorker(scheduler, job, data: null, script, disk: null, TimeProvider.System);
        await worker.SendAsync(job.FullName, default);
        Assert.Equal(job.FullName, await worker.ReadLineAsync(default));

        // A reader that keeps the first file open sees neither, like one on NFS.
        var jobs = Directory.GetFiles(job.FullName, ClusterScript.Jobs, SearchOption.AllDirectories).Single();
        DurableFile.ReplaceText(jobs, $"{job.FullName}\nsecond\nthi");
        Assert.Equal("second", await worker.ReadLineAsync(default));
        DurableFile.ReplaceText(jobs, $"{job.FullName}\nsecond\nthird\n");
        Assert.Equal("third", await worker.ReadLineAsync(default));
        Assert.Null(await worker.ReadLineAsync(default));
    }

    [Theory]
    [InlineData("NODE_FAIL", "its node failed", true)]
    [InlineData("FAILED", "it was terminated (signal 15)", false)]
    public async Task Only_the_scheduler_knows_why_a_worker_was_terminated(string state, string reason, bool isByCluster)
    {
        var (job, script) = (NewJob(), ClusterScript.Write(new ProcessStartInfo("/bin/sh", ["-c", "exit 143"]), []));
        await using var worker = new ClusterWorker(SchedulerOf("{script} # {name}", $"echo {state} # {{name}}"), job, data: null, script,
            disk: null, TimeProvider.System);
        await worker.SendAsync(job.FullName, default);

        Assert.Equal(reason, await worker.GetExitReasonAsync(Eventually.Longest, TimeProvider.System));
        Assert.Equal(isByCluster, worker.IsEndedByCluster);
    }

    [Fact]
    public async Task A_worker_that_fills_the_shared_disk_is_cancelled()
    {
        var job = NewJob();
        File.WriteAllBytes(Path.Combine(job.OutFolder, "much"), new byte[2000]);
        var scheduler = SchedulerOf("true {name} {script}", $"[ -e {PathOf("cancelled")} ] || echo RUNNING {{name}}",
            $"touch {PathOf("cancelled")} # {{name}}");
        var disk = new DiskMonitor(job.OutFolder, 1000, _ => DiskCheck.GoodFreeBytes);
        await using (var worker = new ClusterWorker(scheduler, job, data: null, "", disk, TimeProvider.System))
        {
            await worker.SendAsync(job.FullName, default);
            Assert.Null(await worker.ReadLineAsync(default));
            Assert.Equal(disk.GetBlockingReason(), await worker.GetExitReasonAsync(TimeSpan.Zero, TimeProvider.System));
        }

        Assert.True(File.Exists(PathOf("cancelled")));
    }

    [Fact]
    public async Task All_that_a_job_leaves_on_the_shared_disk_is_for_the_sites_account_alone()
    {
        if (OperatingSystem.IsWindows())
            throw new SkipTestException("it takes Unix permissions");
        var job = new JobFolder(PathOf("jobs", "job"));
        job.WriteJob(new SelfTestJob(), ImmutableDictionary<string, string>.Empty);
        var scheduler = SchedulerOf("{script} # {name}");
        var command = new ProcessStartInfo("/bin/sh", ["-c", $"mkdir {job.OutFolder}/state; echo > {job.OutFolder}/result.json"]);
        await using (var worker =
            new ClusterWorker(scheduler, job, data: null, ClusterScript.Write(command, []), disk: null, TimeProvider.System))
        {
            await worker.SendAsync(job.FullName, default);
            Assert.Null(await worker.ReadLineAsync(default));
        }

        Assert.True(File.Exists(Path.Combine(job.OutFolder, "result.json")));
        const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        var written = Directory.GetDirectories(PathOf("jobs"), "*", SearchOption.AllDirectories);
        foreach (var path in written.Append(job.GetInputFile("job.json")).Append(Path.Combine(job.OutFolder, "result.json")))
            Assert.Equal(UnixFileMode.None, File.GetUnixFileMode(path) & ~Owner);
    }

    [Fact]
    public async Task A_worker_that_always_reports_progress_hears_that_its_site_still_wants_it()
    {
        var (job, time) = (NewJob(), new ManualTime());
        await using var worker = new ClusterWorker(SchedulerOf("true {name} {script}"), job, data: null, "", disk: null, time);
        await worker.SendAsync(job.FullName, default);
        var alive = Directory.GetFiles(job.FullName, ClusterScript.Alive, SearchOption.AllDirectories).Single();
        var lines = Path.Combine(Path.GetDirectoryName(alive)!, ClusterScript.Lines);
        for (var step = 0; step < 3; step++)
        {
            File.SetLastWriteTimeUtc(alive, DateTime.UnixEpoch);
            File.AppendAllText(lines, $"{step}\n");
            Assert.Equal($"{step}", await worker.ReadLineAsync(default));
            Assert.NotEqual(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(alive));
            time.Advance(TimeSpan.FromMinutes(1));
        }
    }

    [Theory]
    [InlineData("{script} # {name}", "true {name}")]
    [InlineData("{script}; exit 1 # {name}", "exit 1 # {name}")]
    public async Task A_site_that_does_not_hear_whether_its_job_was_taken_finds_the_answer(string submit, string state)
    {
        // The worker ends before the scheduler answers, so it gets nothing that the site writes later.
        var job = NewJob();
        var script = ClusterScript.Write(new ProcessStartInfo("/bin/sh", ["-c", "read job; echo $job"]), []);
        var killed = new ClusterWorker(SchedulerOf(submit, state), job, data: null, script, disk: null, TimeProvider.System);
        await Record.ExceptionAsync(() => killed.SendAsync(job.FullName, default));
        await using var worker =
            new ClusterWorker(SchedulerOf("exit 1 # {name} {script}"), job, data: null, script, disk: null, TimeProvider.System);
        await worker.SendAsync(job.FullName, default);
        Assert.Equal(job.FullName, await worker.ReadLineAsync(default));
    }

    [Fact]
    public async Task A_job_is_submitted_only_after_the_cancelled_one_has_ended()
    {
        // The state is one word more after the job was cancelled, and then nothing.
        var (cancelled, ended, submitted) = (PathOf("cancelled"), PathOf("ended"), PathOf("submitted"));
        var job = NewJob();
        var killed = new ClusterWorker(SchedulerOf("true {name} {script}"), job, data: "before", "", disk: null, TimeProvider.System);
        await killed.SendAsync(job.FullName, default);
        var scheduler = SchedulerOf($"cp {ended} {submitted} # {{name}} {{script}}",
            $"[ -e {ended} ] || echo COMPLETING; [ ! -e {cancelled} ] || touch {ended} # {{name}}", $"touch {cancelled} # {{name}}");
        await using var worker = new ClusterWorker(scheduler, job, data: "after", "", disk: null, TimeProvider.System);
        await worker.SendAsync(job.FullName, default);
        Assert.True(File.Exists(submitted));
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 2)]
    public async Task A_site_that_starts_again_with_another_order_keeps_a_job_that_is_still_queued(bool hasStarted, int submissions)
    {
        var job = NewJob();
        var scheduler = SchedulerOf($"echo {{name}} >> {PathOf("jobs")} # {{script}}",
            $"[ -e {PathOf("cancelled")} ] || echo PENDING # {{name}}", $"touch {PathOf("cancelled")} # {{name}}");
        await new ClusterWorker(scheduler, job, data: "same", "", disk: null, TimeProvider.System).SendAsync(job.FullName, default);
        if (hasStarted)
            Directory.CreateDirectory(Path.Combine(job.FullName, "cluster", File.ReadAllLines(PathOf("jobs"))[0], ClusterScript.Started));
        File.AppendAllText(job.GetInputFile("job.json"), " ");

        await using var worker = new ClusterWorker(scheduler, job, data: "same", "", disk: null, TimeProvider.System);
        await worker.SendAsync(job.FullName, default);
        Assert.Equal(submissions, File.ReadAllLines(PathOf("jobs")).Length);
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData("500", 500L << 20)]
    [InlineData("4096K", 4L << 20)]
    [InlineData("32G", 32L << 30)]
    [InlineData("2t", 2L << 40)]
    public void A_worker_gets_the_memory_that_slurm_was_asked_for(string? asked, long? bytes) =>
        Assert.Equal(bytes, new SlurmSettings { Memory = asked }.GetMemoryBytes());

    private static Scheduler SchedulerOf(string submit, string state = "true {name}", string cancel = "true {name}") =>
        new(new ClusterSettings { Submit = submit, State = state, Cancel = cancel }, TimeProvider.System);

    private JobFolder NewJob()
    {
        var job = new JobFolder(PathOf("job"));
        job.WriteJob(new SelfTestJob(), ImmutableDictionary<string, string>.Empty);
        return job;
    }
}
