namespace Lamella.Site;

/// <summary>
/// A worker in a cluster's queue or on a node. The site and it exchange files in the job folder. A site that was killed finds it again by
/// <see cref="Asked"/>, and submits nothing twice.
/// </summary>
/// <param name="data">The site's data that the worker reads for a run; null for other jobs.</param>
/// <param name="script">What the cluster runs.</param>
/// <param name="disk">Ends the worker when it uses too much disk space; null for no limit.</param>
internal sealed class ClusterWorker(Scheduler scheduler, JobFolder job, string? data, string script, DiskMonitor? disk, TimeProvider time)
    : IWorkerProcess
{
    private const string FolderName = "cluster";

    private static readonly TimeSpan FilesInterval = TimeSpan.FromSeconds(0.2), StateInterval = TimeSpan.FromSeconds(10);

    /// <summary>How long a cancelled job may take to end: before the next is submitted, and when the site stops.</summary>
    private static readonly TimeSpan MaxEnding = TimeSpan.FromMinutes(3), MaxClosing = TimeSpan.FromSeconds(10);

    private readonly string folder = Path.Combine(job.FullName, FolderName);
    private Asked? current;
    private BoundedLineReader? lines;
    private long read;
    private string? reason, over;
    private long? checkedAt;

    public bool IsRunning => current is null || (reason is null && !FilesOf(current).HasEnded);

    public string ErrorText => current is null ? "" : FilesOf(current).ErrorText;

    public bool IsEndedByCluster { get; private set; }

    /// <summary>Gets the scheduler's word for the job while the worker is silent, such as PENDING; null while it answers.</summary>
    public string? State { get; private set; }

    private string CurrentFile => RecordOf(job);

    /// <summary>Finds the files of the worker that a job folder has on record; null for none, or while they are unreadable.</summary>
    public static ClusterFiles? FindFiles(JobFolder job)
    {
        try
        {
            return ReadRecord(job) is { } asked ? new ClusterFiles(Path.Combine(job.FullName, FolderName, asked.Name)) : null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or LamellaException)
        {
            // The folder's own job reports this. It must not stop the jobs of other folders.
            return null;
        }
    }

    /// <summary>Ends the worker that a job folder has on record, such as one from before the site was killed.</summary>
    public static async Task EndRecordedAsync(Scheduler scheduler, JobFolder job)
    {
        if (ReadRecord(job) is { } asked && await scheduler.CancelAsync(asked.Name, MaxClosing, default))
            DurableFile.Delete(RecordOf(job));
    }

    public async Task SendAsync(string folder, CancellationToken cancellation)
    {
        var id = new JobFolder(folder).GetJobId();
        if (current is null)
        {
            if (!await FindAsync(id, cancellation))
                await SubmitAsync(folder, id, cancellation);
            return;
        }

        // A site that finds the job's id waits for its answer, so the worker is asked first.
        FilesOf(current).Send(folder);
        current = current with { Job = id, From = read };
        JsonFile.Replace(CurrentFile, current, JsonSerializerOptions.Web);
    }

    public ValueTask<string?> ReadLineAsync(CancellationToken cancellation) =>
        (lines ??= new BoundedLineReader(ReadAsync)).ReadLineAsync(cancellation);

    public async Task<string> GetExitReasonAsync(TimeSpan wait, TimeProvider time)
    {
        if (current is null)
            return reason ?? "it was not started";
        if (over is not null)
            return over;
        for (var waited = TimeSpan.Zero; IsRunning && waited < wait; waited += FilesInterval)
            await Task.Delay(FilesInterval, time);
        if (FilesOf(current).ExitCode is not { } code)
            return reason is { Length: > 0 } ? reason : "the cluster ended it without a reason";
        return WorkerExitCodes.IsEndedByOthers(code) && await AskForEndAsync(current, wait) is { Length: > 0 } why ? why
            : WorkerExitCodes.Describe(code);
    }

    public async ValueTask DisposeAsync()
    {
        // A job that does not end stays on record, and the next worker waits for it.
        if (current is not null && await EndAsync(current, MaxClosing, default))
            DurableFile.Delete(CurrentFile);
    }

    private static string RecordOf(JobFolder job) => Path.Combine(job.FullName, FolderName, ClusterScript.Current);

    private static Asked? ReadRecord(JobFolder job) => JsonFile.Read<Asked>(RecordOf(job), JsonSerializerOptions.Web);

    /// <summary>Finds a worker that this site had before it was killed, if it can do this job; ends it if not.</summary>
    /// <exception cref="IOException">It does not end, and could write into the same folder as the next.</exception>
    private async Task<bool> FindAsync(string id, CancellationToken cancellation)
    {
        if (ReadRecord(job) is not { } before)
            return false;

        // A worker that is still queued will read whichever job of the study is in the folder by then, so it keeps its place.
        var isSame = before.Data == data && (before.Job == id || (data is not null && !FilesOf(before).HasStarted));
        if (isSame && (FilesOf(before).HasEnded || await scheduler.GetStateAsync(before.Name, cancellation) is null or { IsAlive: true }))
        {
            (current, read) = (before with { Job = id }, before.From);
            JsonFile.Replace(CurrentFile, current, JsonSerializerOptions.Web);
            FilesOf(before).KeepAlive();
            return true;
        }

        if (await EndAsync(before, MaxEnding, cancellation))
            return false;
        (reason, IsEndedByCluster) = ("the cluster has not ended the previous job, which was cancelled", true);
        throw new IOException(reason);
    }

    /// <summary>A scheduler ends a job by a signal, and only the scheduler knows why. Empty if it names no reason in time.</summary>
    private async Task<string> AskForEndAsync(Asked asked, TimeSpan wait)
    {
        for (var waited = TimeSpan.Zero; reason is null && waited < wait; waited += FilesInterval)
        {
            if (await scheduler.GetStateAsync(asked.Name, default) is { IsAlive: false } ended)
                (reason, IsEndedByCluster) = (ended.Reason, ended.IsByCluster);
            else
                await Task.Delay(FilesInterval, time);
        }

        return reason ?? "";
    }

    private async Task<bool> EndAsync(Asked asked, TimeSpan wait, CancellationToken cancellation) =>
        FilesOf(asked).HasEnded || await scheduler.CancelAsync(asked.Name, wait, cancellation);

    private async Task SubmitAsync(string jobFolder, string id, CancellationToken cancellation)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        var next = new Asked($"lamella-{RandomNumberGenerator.GetHexString(12, lowercase: true)}", id, data, 0);
        FilesOf(next).Create(jobFolder, script);

        // The name is known before the cluster knows it: whenever this site is killed, it finds the job or knows that there is none.
        JsonFile.Replace(CurrentFile, next, JsonSerializerOptions.Web);
        current = next;
        try
        {
            await scheduler.SubmitAsync(next.Name, FilesOf(next).Script, cancellation);
        }
        catch (IOException fault)
        {
            // A scheduler that does not answer may have the job all the same, so it stays on record.
            (current, reason, IsEndedByCluster) = (null, fault.Message, true);
            throw;
        }
    }

    /// <summary>Reads what the worker has written since; 0 after its end.</summary>
    private async ValueTask<int> ReadAsync(Memory<byte> into, CancellationToken cancellation)
    {
        var files = FilesOf(current!);
        for (var since = TimeSpan.Zero; ; since += FilesInterval)
        {
            if (checkedAt is not { } last || time.GetElapsedTime(last) >= StateInterval)
            {
                files.KeepAlive();
                (over, checkedAt) = (disk?.GetBlockingReason(), time.GetTimestamp());
            }

            if (over is not null)
                return 0;
            var hasEnded = !IsRunning;
            if (files.Read(into.Span, read) is > 0 and var count)
            {
                read += count;
                State = null;
                return count;
            }

            if (hasEnded)
                return 0;
            if (since >= StateInterval)
            {
                since = TimeSpan.Zero;
                var found = await scheduler.GetStateAsync(current!.Name, cancellation);
                State = found is null ? "the scheduler does not answer" : found.IsAlive ? found.Reason : null;

                // Its last files may arrive after its end is known.
                if (found is { IsAlive: false } ended)
                {
                    await Task.Delay(FilesInterval, time, cancellation);
                    (reason, IsEndedByCluster) = (ended.Reason, ended.IsByCluster);
                }
            }

            await Task.Delay(FilesInterval, time, cancellation);
        }
    }

    private ClusterFiles FilesOf(Asked asked) => new(Path.Combine(folder, asked.Name));

    /// <summary>What a site has asked of a cluster.</summary>
    /// <param name="Name">The job's name there.</param>
    /// <param name="Job">Id of the last job that the worker was sent.</param>
    /// <param name="Data">The site's data that it reads.</param>
    /// <param name="From">Where its answer begins in the worker's lines.</param>
    private sealed record Asked(string Name, string Job, string? Data, long From);
}
