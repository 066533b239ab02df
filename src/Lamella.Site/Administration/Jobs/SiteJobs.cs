using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>
/// Runs long work for the console inside the site, so that it continues when the console or a browser stops. The list is in memory; each
/// kind of work resumes or repeats when it is started again. Thread-safe.
/// </summary>
internal sealed class SiteJobs(TimeProvider time, ILogger<SiteAdministration> log) : IAsyncDisposable
{
    /// <summary>Maximum number of ended jobs in the list, and of running ones.</summary>
    private const int MaxEnded = 100, MaxRunning = 8;

    private readonly List<Entry> entries = [];

    /// <summary>Lists the jobs, newest first.</summary>
    public List<SiteJob> List()
    {
        lock (entries)
            return [.. entries.Select(entry => entry.Job).Reverse()];
    }

    /// <summary>Gets the last job about a subject, and its result if it is done; null for none.</summary>
    public (SiteJob Job, T? Result)? Find<T>(string subject)
        where T : class
    {
        lock (entries)
            return entries.FindLast(entry => entry.Subject == subject) is { } last ? (last.Job, last.Result as T) : null;
    }

    /// <summary>Starts a job.</summary>
    /// <param name="subject">What it works on; only one job at a time does.</param>
    /// <param name="work">Does the work, and returns a sentence about the outcome with the result.</param>
    /// <exception cref="LamellaException">A job about the subject is running, or too many are.</exception>
    public SiteJob Start(string subject, string title, string account,
        Func<Action<JobProgress>, CancellationToken, Task<(string Outcome, object? Result)>> work)
    {
        lock (entries)
        {
            var running = entries.FindAll(entry => entry.Job.State == SiteJobState.Running);
            if (running.Count >= MaxRunning || running.Exists(entry => entry.Subject == subject))
                throw new LamellaException(ErrorCodes.RequestRefused,
                    running.Count >= MaxRunning ? $"{MaxRunning} jobs are running." : "This job is running already.",
                    "Wait until it ends, or cancel it.");
            foreach (var old in entries.Except(running).SkipLast(MaxEnded).ToList())
                entries.Remove(old);
            var job = new SiteJob(RandomNumberGenerator.GetHexString(12, lowercase: true), title, account, time.GetUtcNow());
            var started = new Entry(subject, job);
            entries.Add(started);
            started.Work = Task.Run(() => RunAsync(started, work));
            return job;
        }
    }

    /// <summary>Stops a job and its workers, unless it has ended.</summary>
    public async Task<bool> CancelAsync(string id)
    {
        Entry? found;
        lock (entries)
            found = entries.Find(entry => entry.Job.Id == id);
        if (found is null)
            return false;
        await found.Stop.CancelAsync();
        await found.Work;
        return true;
    }

    public async ValueTask DisposeAsync() => await Task.WhenAll(List().Select(job => CancelAsync(job.Id)));

    private async Task RunAsync(Entry entry, Func<Action<JobProgress>, CancellationToken, Task<(string, object?)>> work)
    {
        try
        {
            (var outcome, entry.Result) = await work(step => entry.Job = entry.Job with { Progress = step }, entry.Stop.Token);
            entry.Job = entry.Job with { State = SiteJobState.Done, Outcome = outcome };
        }
        catch (Exception) when (entry.Stop.IsCancellationRequested)
        {
            entry.Job = entry.Job with { State = SiteJobState.Cancelled };
        }
        catch (Exception e)
        {
            var fault = LocalFaults.Describe(e, log);
            entry.Job = entry.Job with { State = SiteJobState.Failed, Fault = fault };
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
