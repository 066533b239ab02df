namespace Lamella.Site;

/// <summary>The files through which a site and a worker on a node talk.</summary>
/// <param name="folder">The folder of one job of the cluster; its name is the job's.</param>
internal sealed class ClusterFiles(string folder)
{
    /// <summary>Name of the file that is written when an idle worker gives way to this job.</summary>
    private const string WayMade = "way-made";

    /// <summary>Gets what the cluster runs.</summary>
    public string Script => PathOf("run.sh");

    /// <summary>Gets whether the job has left the queue.</summary>
    public bool HasStarted => Directory.Exists(PathOf(ClusterScript.Started));

    /// <summary>Gets whether an idle worker gave way to this job.</summary>
    public bool HadWayMade => File.Exists(PathOf(WayMade));

    /// <summary>Gets how long a job that has started was queued, without the time behind the site's own workers.</summary>
    public TimeSpan QueueTime =>
        Directory.GetLastWriteTimeUtc(PathOf(ClusterScript.Started)) - File.GetLastWriteTimeUtc(HadWayMade ? PathOf(WayMade) : Script);

    /// <summary>Gets when the site last wanted the worker.</summary>
    public DateTime LastUse => File.GetLastWriteTimeUtc(PathOf(ClusterScript.Alive));

    /// <summary>Gets whether the worker has ended.</summary>
    public bool HasEnded => File.Exists(PathOf(ClusterScript.Exit));

    /// <summary>Gets the exit code; null if it is not known.</summary>
    public int? ExitCode => HasEnded && int.TryParse(File.ReadAllText(PathOf(ClusterScript.Exit)), out var code) ? code : null;

    /// <summary>Gets the end of the standard error.</summary>
    public string ErrorText => File.Exists(PathOf(ClusterScript.Errors)) ? File.ReadAllText(PathOf(ClusterScript.Errors)) : "";

    /// <summary>Creates the files for a worker that has not started yet.</summary>
    /// <param name="job">The first job folder.</param>
    /// <param name="script">What the cluster runs, as <see cref="ClusterScript"/> writes it.</param>
    public void Create(string job, string script)
    {
        DurableFile.CreateFolder(folder);
        Send(job);
        File.WriteAllText(Script, script.Replace("\"$1\"", Scheduler.Quote(folder)));

        // Some schedulers start the script itself, where Slurm reads it.
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(Script, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    /// <summary>Sends the worker a job folder.</summary>
    public void Send(string job)
    {
        KeepAlive();
        File.AppendAllText(PathOf(ClusterScript.Jobs), job + "\n");
    }

    /// <summary>Tells the worker that its site still wants it.</summary>
    public void KeepAlive() => File.WriteAllText(PathOf(ClusterScript.Alive), "");

    /// <summary>Records that an idle worker gives way to this job now.</summary>
    public void RecordWayMade() => File.WriteAllText(PathOf(WayMade), "");

    /// <summary>Reads what the worker has written; 0 if there is no more yet.</summary>
    /// <param name="from">Position of the first byte.</param>
    public int Read(Span<byte> into, long from)
    {
        if (!File.Exists(PathOf(ClusterScript.Lines)))
            return 0;
        using var file = File.OpenHandle(PathOf(ClusterScript.Lines), FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        return RandomAccess.Read(file, into, from);
    }

    private string PathOf(string name) => Path.Combine(folder, name);
}
