using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>Does a job, and returns a sentence about the outcome with the result.</summary>
internal delegate Task<(string Outcome, object? Result)> SiteJobWork(Action<JobProgress> progress, CancellationToken cancellation);

/// <summary>
/// Runs long work for the console inside the site, so that it continues when the console or a browser stops. The list is in memory; the
/// <see cref="JobResumer"/> restores the jobs that were saved. Thread-safe.
/// </summary>
internal sealed class SiteJobs(TimeProvider time, ILogger<SiteAdministration> log) : IAsyncDisposable
{
    /// <summary>Maximum number of ended jobs in the list, and of running ones.</summary>
    private const int MaxEnded = 100, MaxRunning = 8;

    private readonly List<Entry> entries = [];
    private volatile bool isStopping;

    /// <summary>Lists the jobs, newest first.</summary>
    public List<SiteJob> List()
    {
        lock (entries)
            return [.. entries.Select(entry => entry.Job).OrderBy(job => job.Started).Reverse()];
    }

    /// <summary>Gets the last job about a subject, and its result if it is done; null for none.</summary>
    public (SiteJob Job, T? Result)? Find<T>(string subject)
        where T : class
    {
        lock (entries)
            return entries.FindLast(entry => entry.Subject == subject) is { } last ? (last.Job, last.Result as T) : null;
    }

    /// <summary>Describes a job that starts now.</summary>
    public SiteJob Create(string title, string account) =>
        new(RandomNumberGenerator.GetHexString(12, lowercase: true), title, account, time.GetUtcNow());

    /// <summary>Starts a job that a restart forgets; see <see cref="Add"/>.</summary>
    public SiteJob Start(string subject, string title, string account, SiteJobWork work) =>
        Add(subject, Create(title, account), work, save: _ => { });

    /// <summary>Lists a job, and does its work unless it has ended.</summary>
    /// <param name="subject">What it works on; only one job at a time does.</param>
    /// <param name="save">Stores the job before it starts, and when it has ended. One that the site's stop ends stays running.</param>
    /// <exception cref="LamellaException">A job about the subject is running, or too many are.</exception>
    public SiteJob Add(string subject, SiteJob job, SiteJobWork work, Action<SiteJob> save)
    {
        lock (entries)
        {
            var (added, running) = (new Entry(subject, job), entries.FindAll(entry => entry.Job.State == SiteJobState.Running));
            if (job.State == SiteJobState.Running)
            {
                if (running.Count >= MaxRunning || running.Exists(entry => entry.Subject == subject))
                    throw new LamellaException(ErrorCodes.RequestRefused,
                        running.Count >= MaxRunning ? $"{MaxRunning} jobs are running." : "This job is running already.",
                        "Wait until it ends, or cancel it.");
                save(job);
                added.Work = Task.Run(() => RunAsync(added, work, save));
            }

            var old = entries.Except(running).SkipLast(MaxEnded).ToHashSet();
            entries.RemoveAll(entry => old.Contains(entry) || entry.Job.Id == job.Id);
            entries.Add(added);
            return job;
        }
    }

    /// <summary>Names the step that a running job begins; its progress starts again.</summary>
    public void Begin(string id, string stage)
    {
        if (FindEntry(id) is { } entry)
            entry.Job = entry.Job with { Stage = stage, Progress = null };
    }

    /// <summary>Stops a job and its workers, unless it has ended.</summary>
    public async Task<bool> CancelAsync(string id)
    {
        if (FindEntry(id) is not { } found)
            return false;
        await found.Stop.CancelAsync();
        await found.Work;
        return true;
    }

    /// <summary>Stops a job, and removes it from the list.</summary>
    public async Task RemoveAsync(string id)
    {
        await CancelAsync(id);
        lock (entries)
            entries.RemoveAll(entry => entry.Job.Id == id);
    }

    public async ValueTask DisposeAsync()
    {
        isStopping = true;
        await Task.WhenAll(List().Select(job => CancelAsync(job.Id)));
    }

    private Entry? FindEntry(string id)
    {
        lock (entries)
            return entries.Find(entry => entry.Job.Id == id);
    }

    private async Task RunAsync(Entry entry, SiteJobWork work, Action<SiteJob> save)
    {
        var ended = await WorkAsync(entry, work);
        if (isStopping && ended.State != SiteJobState.Done)
            return;
        try
        {
            save(ended);
            entry.Job = ended;
        }
        catch (LamellaException fault)
        {
            entry.Job = ended with { State = SiteJobState.Failed, Fault = LocalFault.Of(fault) };
        }
    }

    private async Task<SiteJob> WorkAsync(Entry entry, SiteJobWork work)
    {
        try
        {
            (var outcome, entry.Result) = await work(step => entry.Job = entry.Job with { Progress = step }, entry.Stop.Token);
            return entry.Job with { State = SiteJobState.Done, Outcome = outcome };
        }
        catch (Exception) when (entry.Stop.IsCancellationRequested)
        {
            return entry.Job with { State = SiteJobState.Cancelled };
        }
        catch (Exception e)
        {
            return entry.Job with { State = SiteJobState.Failed, Fault = LocalFaults.Describe(e, log) };
        }
    }

    private sealed class Entry(string subject, SiteJob job)
    {
        public string Subject => subject;

        public SiteJob Job { get; set; } = job;

        public object? Result { get; set; }

        public CancellationTokenSource Stop { get; } = new();

        public Task Work { get; set; } = Task.CompletedTask;
    }
}
