using System.Diagnostics;
using System.Net;

namespace Lamella.Testing;

/// <summary>
/// A real cluster of one node: Debian's Slurm on loopback, without accounting, with a key and a folder of its own. It ends with the tests,
/// also when they are killed.
/// </summary>
public sealed class SlurmCluster : IDisposable
{
    /// <summary>The number of cores of its node.</summary>
    public const int Cores = 8;

    private static readonly string[] Programs = ["/usr/sbin/munged", "/usr/sbin/slurmctld", "/usr/sbin/slurmd", "/usr/bin/sbatch"];
    private readonly string folder = Directory.CreateTempSubdirectory("lamella-test-slurm-").FullName;
    private readonly Process? guard;

    public SlurmCluster()
    {
        if (OperatingSystem.IsWindows() || !Environment.IsPrivilegedProcess || !Programs.All(File.Exists))
            return;
        File.SetUnixFileMode(folder, (UnixFileMode)0b111_101_101);
        foreach (var name in new[] { "munge", "state", "spool" })
            Directory.CreateDirectory(Path.Combine(folder, name));
        File.WriteAllBytes(At("munge/key"), RandomNumberGenerator.GetBytes(32));
        File.SetUnixFileMode(At("munge/key"), UnixFileMode.UserRead);
        var node = Dns.GetHostName().Split('.')[0];
        File.WriteAllText(At("slurm.conf"), $"""
            ClusterName=test
            SlurmctldHost={node}(127.0.0.1)
            SlurmUser=root
            AuthInfo=socket={At("munge/socket")}
            SlurmctldPort={Ports.FindFree()}
            SlurmdPort={Ports.FindFree()}
            StateSaveLocation={At("state")}
            SlurmdSpoolDir={At("spool")}
            SlurmctldPidFile={At("controller.pid")}
            SlurmdPidFile={At("node.pid")}
            ProctrackType=proctrack/linuxproc
            TaskPlugin=task/none
            SelectType=select/cons_tres
            SelectTypeParameters=CR_Core
            SchedulerParameters=sched_interval=1,batch_sched_delay=0
            SlurmdParameters=config_overrides
            ReturnToService=1
            MpiDefault=none
            KillWait=1
            NodeName={node} NodeAddr=127.0.0.1 CPUs={Cores} State=UNKNOWN
            PartitionName=main Nodes={node} Default=YES State=UP
            PartitionName=hidden Nodes={node} Hidden=YES State=UP

            """);
        Environment.SetEnvironmentVariable("SLURM_CONF", At("slurm.conf"));

        // Reads until the tests end in whatever way, then ends what it has started.
        guard = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", $"""
            trap '' INT TERM
            munged --foreground --force --key-file=munge/key --socket={At("munge/socket")} --pid-file={At("munge/pid")} \
              --log-file={At("munge/log")} --seed-file={At("munge/seed")} 2>/dev/null & munged=$!
            while [ ! -e munge/socket ]; do sleep .1; done
            while [ ! -e ended ]; do slurmctld -D -i >>controller.log 2>&1; done & controller=$!
            slurmd -D >node.log 2>&1 & node=$!
            cat >/dev/null
            scancel --user=root
            for again in $(seq 50); do [ -z "$(squeue --noheader)" ] && break; sleep .1; done
            touch ended
            kill $node $controller $munged $(cat controller.pid)
            wait
            rm -rf {folder}
            """])
        {
            RedirectStandardInput = true,
            WorkingDirectory = folder,
        });
        Await("idle");
    }

    /// <summary>Whether this machine can run it.</summary>
    public bool IsRunning => guard is not null;

    /// <summary>What a site writes to use this cluster.</summary>
    internal ClusterSettings Settings => IsRunning ? new ClusterSettings { Slurm = new SlurmSettings { Time = "10", Cores = 1 } }
        : throw new SkipTestException("it takes root and Debian's packages slurm-wlm and munge");

    /// <summary>An executor whose jobs run on this cluster.</summary>
    internal IExecutor Open(WorkerCommand command, string home) =>
        new ClusterExecutor(Settings, command, WorkerSandbox.Detect(), home, TimeProvider.System) { AllowsUnconfinedWork = () => true };

    /// <summary>The names of all jobs that it was given, waiting, running and ended.</summary>
    public IReadOnlyList<string> JobNames() => ListJobs("--format=%j");

    /// <summary>Gets Slurm's word for a job, such as PENDING; null if it has no job of this name.</summary>
    public string? GetState(string job) => ListJobs("--format=%T", $"--name={job}").SingleOrDefault();

    /// <summary>Gets settings with which some jobs stay in the queue until <see cref="Release"/>.</summary>
    /// <param name="condition">A shell command that succeeds for these jobs.</param>
    internal ClusterSettings HoldJobsIf(string condition)
    {
        var (submit, state, cancel) = Settings.GetCommands();
        return new() { Submit = submit.Replace("sbatch", $"sbatch $({condition} && echo --hold)"), State = state, Cancel = cancel };
    }

    /// <summary>Lets a job start that was held in the queue.</summary>
    public void Release(string job) => Await(() => ProgramRun.Of("scontrol", ["release", $"jobname={job}"]).Exit == 0, "answering");

    /// <summary>Kills the controller, which then starts again.</summary>
    public void KillController()
    {
        // Slurm saves its jobs every few seconds. Killed sooner, it uses a running job's number again, and then drains the node for good.
        // Once this job, which never starts, is saved, so is everything before it.
        var last = $"last-{RandomNumberGenerator.GetHexString(12)}";
        Await(() => ProgramRun.Of("sbatch", ["--hold", $"--job-name={last}", "--wrap=true"]).Exit == 0, "answering");
        Await(() => ProgramRun.Of("grep", ["-q", last, At("state/job_state")]).Exit == 0, "saved");
        Process.GetProcessById(int.Parse(File.ReadAllText(At("controller.pid")))).Kill();
    }

    /// <summary>Takes the node away with all that runs on it, or gives it back.</summary>
    public void SetNode(bool isUp)
    {
        var changed = TimeProvider.System.GetUtcNow().UtcDateTime;

        // With ReturnToService=1 a node that was taken away stays so until it is given back.
        ProgramRun.Of("scontrol", ["update", "nodename=ALL", isUp ? "state=resume" : "state=down", "reason=test"]);
        Await(isUp ? "idle" : "down");

        // A controller that is killed before it has written this would come back with the node as it was.
        Await(() => File.GetLastWriteTimeUtc(At("state/node_state")) > changed, "saved");
    }

    public void Dispose()
    {
        if (guard is null)
        {
            Directory.Delete(folder, recursive: true);
            return;
        }

        guard.StandardInput.Close();
        if (!guard.WaitForExit(Eventually.Longest))
            guard.Kill(entireProcessTree: true);
        guard.Dispose();
    }

    private string[] ListJobs(params string[] options)
    {
        // A controller that has just been killed does not answer at once.
        ProgramRun? jobs = null;
        Await(() => (jobs = ProgramRun.Of("squeue", ["--noheader", "--states=all", .. options])).Exit == 0, "answering");
        return jobs!.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private void Await(string state)
    {
        static string State() => ProgramRun.Of("sinfo", ["--noheader", "--format=%T"]).Output;
        Await(() => State().StartsWith(state, StringComparison.Ordinal), state);
    }

    private void Await(Func<bool> holds, string state)
    {
        var start = Stopwatch.GetTimestamp();
        while (!holds())
        {
            if (Stopwatch.GetElapsedTime(start) > Eventually.Longest)
                throw new InvalidOperationException($"The node is not {state}: {File.ReadAllText(At("controller.log"))}");
            Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System).Wait();
        }
    }

    private string At(string name) => Path.Combine(folder, name);
}
