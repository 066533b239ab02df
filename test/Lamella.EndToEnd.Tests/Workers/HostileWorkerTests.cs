namespace Lamella.EndToEnd.Tests;

/// <summary>A worker that is somebody else's program: what it tries is denied, and what ends it is written down.</summary>
public class HostileWorkerTests
{
    private const string Filter = "system call filter", Failure = "exit code";
    private const long MaxMemoryBytes = 256_000_000, MaxDiskBytes = 100_000_000;

    public static TheoryData<string, string> Attempts => new()
    {
        { "exec cat SITE/key", Failure },
        { "exec ls SITE/jobs/../key", Failure },
        { "echo x > SITE/stolen", Failure },
        { "echo x > /stolen", Failure },
        { "echo x > /tmp/stolen", Failure },
        { "echo x > /dev/shm/stolen", Failure },
        { "echo x > TABLE", Failure },
        { "test -n \"$LAMELLA_TEST_SECRET\"", Failure },
        { "kill -0 HOST", Failure },
        { "exec 3<>/dev/tcp/127.0.0.1/9", Filter },
        { "(exit 0)", Filter },
        { "exec unshare --user true", Filter },
        { Call(250, 0, -3), Filter },       // keyctl: the keyring of the session that started the site
        { Call(249), Filter },              // request_key
        { Call(101), Filter },              // ptrace
        { Call(165), Filter },              // mount
        { Call(321), Filter },              // bpf
        { Call(323), Filter },              // userfaultfd
        { Call(9, 0, 4096, 3, 0x21, -1, 0), Failure },      // memory that is shared and so nobody's
        { Call(319), Failure },             // a file in memory
        { Call(425), Failure },             // io_uring
    };

    [Theory]
    [MemberData(nameof(Attempts))]
    public async Task What_a_worker_must_not_do_is_denied_and_recorded(string attempt, string cause)
    {
        SkipUnconfined();
        Environment.SetEnvironmentVariable("LAMELLA_TEST_SECRET", "secret");
        using var site = new WorkerSite();
        var words = attempt
            .Replace("SITE", site.Home)
            .Replace("TABLE", Path.Combine(site.Study.Sites[site.Site].Folder, site.Study.Sites[site.Site].Map.Tables[0].File))
            .Replace("HOST", Environment.ProcessId.ToString());
        await using var executor = site.OpenScript($"read job; {words} || exit; echo done; read never");
        var work = site.WorkOf(executor);
        await Assert.ThrowsCodeAsync(ErrorCodes.WorkerDied, () => site.TrainAsync(work));
        Assert.Contains(cause, Assert.Single(work.Log.Recent).Cause);
        Assert.Contains(cause, Assert.Single(File.ReadAllLines(new SiteFolder(site.Home).WorkerLog)));
        Assert.DoesNotContain("secret", work.Log.Recent[0].ErrorTail);
    }

    [Theory]
    [InlineData(null, "[0-9,-]+")]
    [InlineData(1, "[0-9]+")]
    public async Task A_worker_has_the_processors_that_the_policy_gives_it_also_when_it_asks_for_all(int? cores, string list)
    {
        using var site = new WorkerSite { Cores = cores };
        await using var executor = site.OpenScript("read job; exec perl -e '$all = pack q(Q), ~0; syscall 203, 0, 8, $all; open F, "
            + "q(/proc/self/status); print STDERR grep /Cpus_allowed_list/, <F>'");
        var work = site.WorkOf(executor);
        await Assert.ThrowsAsync<LamellaException>(() => site.TrainAsync(work));
        var mine = File.ReadLines("/proc/self/status").Single(l => l.StartsWith("Cpus_allowed_list", StringComparison.Ordinal));
        var said = Assert.Single(work.Log.Recent).ErrorTail.Trim();
        Assert.Matches($@"\ACpus_allowed_list:\t{list}\z", said);
        if (cores is null)
            Assert.Equal(mine, said);
    }

    [Theory]
    [InlineData("x=x; while :; do x=$x$x; done", MaxMemoryBytes)]
    [InlineData("exec perl -e 'open F, q(>), q(flood); truncate F, 1e12; sleep 60'", MaxDiskBytes)]
    public async Task A_worker_that_takes_too_much_is_ended_with_the_limit_in_words_and_leaves_nothing(string script, long limit)
    {
        SkipUnconfined();
        using var site = new WorkerSite { Limits = new WorkerLimits(MaxMemoryBytes, MaxDiskBytes) };
        await using var executor = site.OpenScript($"read job; {script}");
        var work = site.WorkOf(executor);
        await Assert.ThrowsAsync<LamellaException>(() => site.TrainAsync(work));
        Assert.Contains(Readable.Bytes(limit), Assert.Single(work.Log.Recent).Cause);
        Assert.Empty(
            Directory.EnumerateFileSystemEntries(new JobFolder(new SiteFolder(site.Home).JobsOf(site.Run.ProtocolSha256)).OutFolder));
    }

    [Fact]
    public async Task A_worker_has_few_threads_and_open_files()
    {
        SkipUnconfined();
        using var site = new WorkerSite();
        await using var executor = site.OpenScript("read job; exec grep -E 'processes|open files' /proc/self/limits >&2");
        var work = site.WorkOf(executor);
        await Assert.ThrowsAsync<LamellaException>(() => site.TrainAsync(work));
        Assert.Matches(@"\AMax processes +1024 +1024 +processes *\nMax open files +4096 +4096 +files",
            Assert.Single(work.Log.Recent).ErrorTail);
    }

    [Fact]
    public async Task Without_confinement_no_work_begins_unless_the_policy_allows_it()
    {
        using var site = new WorkerSite();
        var allows = false;
        await using var executor = new LocalExecutor(new WorkerCommand("/bin/sh", ["-c", "exit 7"]), WorkerSandbox.None("it is a test."),
            site.Home, TimeProvider.System)
        { AllowsUnconfinedWork = () => allows };
        var work = site.WorkOf(executor);
        Task Do() => site.TrainAsync(work);
        await Assert.ThrowsCodeAsync(ErrorCodes.ConfinementMissing, Do);
        Assert.StartsWith(ErrorCodes.ConfinementMissing, work.Description);
        Assert.Empty(work.Log.Recent);
        allows = true;
        await Assert.ThrowsCodeAsync(ErrorCodes.WorkerDied, Do);
    }

    [Fact]
    public async Task A_worker_that_dies_three_times_in_a_row_is_given_up()
    {
        using var site = new WorkerSite();
        await using var executor = site.OpenScript("exit 1");
        var work = site.WorkOf(executor);
        foreach (var code in new[] { ErrorCodes.WorkerDied, ErrorCodes.WorkerDied, ErrorCodes.WorkerGivenUp })
        {
            await Assert.ThrowsCodeAsync(code, () => site.TrainAsync(work));
        }

        Assert.Equal(3, work.Log.Recent.Length);
    }

    [Fact]
    public async Task A_cluster_that_takes_no_jobs_for_a_while_ends_no_run()
    {
        using var site = new WorkerSite();
        var full = new ClusterSettings { Submit = "exit 1 # {name} {script}", State = "true {name}", Cancel = "true {name}" };
        await using var executor =
            new ClusterExecutor(full, WorkerCommand.Find(), WorkerSandbox.Detect(), site.Home, TimeProvider.System)
            {
                AllowsUnconfinedWork = () => true,
            };
        var work = site.WorkOf(executor);
        for (var attempt = 0; attempt < 5; attempt++)
            await Assert.ThrowsCodeAsync(ErrorCodes.WorkerDied, () => site.TrainAsync(work));
    }

    [Fact]
    public async Task A_round_in_a_worker_gives_the_bytes_of_a_round_in_this_process()
    {
        using var site = new WorkerSite();
        await using var executor = site.Open();
        var update = await site.TrainAsync(site.WorkOf(executor));

        var expected = site.Expected();
        var plain = Directory.GetFiles(new SiteFolder(site.Home).Jobs, JobFolder.Update, SearchOption.AllDirectories);
        Assert.True(JobFolder.HasHash(Assert.Single(plain), expected.Update));
        Assert.Equal(expected with { Update = update.Update, Bytes = update.Bytes, Loss = null }, update);
    }

    private static void SkipUnconfined()
    {
        if (WorkerSandbox.Detect() is { IsActive: false } none)
            throw new SkipTestException(none.Description);
    }

    /// <summary>A system call by its number; the shell command fails where the call does.</summary>
    private static string Call(params int[] words) => $"exec perl -e 'exit(syscall({string.Join(',', words)}) < 0)'";
}
