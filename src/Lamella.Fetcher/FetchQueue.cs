namespace Lamella.Fetcher;

/// <summary>Answers the requests of a scratch folder in order, with no more slides on disk than the policy allows.</summary>
internal sealed class FetchQueue(FetchFolder folder, ArchiveClients archives, TimeProvider time) : IAsyncDisposable
{
    /// <summary>How long a cached answer stays at least, so that whoever waits for it can use it.</summary>
    private static readonly TimeSpan MinIdleTime = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, Entry> entries = [];

    /// <summary>Serves requests until a task ends.</summary>
    public async Task RunAsync(Task end)
    {
        while (!end.IsCompleted)
        {
            // A listing can miss a request that is written meanwhile, and have a later one. The second listing has both.
            var (settled, names) = (folder.List().ToHashSet(), folder.List());
            foreach (var name in names.TakeWhile(settled.Contains).Where(name => !entries.ContainsKey(name)))
                entries[name] = Read(name);
            foreach (var (name, entry) in entries.ToList())
            {
                if ((!settled.Contains(name) && !File.Exists(folder.RequestOf(name))) || entry.Work.IsFaulted
                    || GetIdleTime(name) > (entry.HasFailed ? MinIdleTime : FetchFolder.MaxIdleTime))
                    await RemoveAsync(name);
            }

            await StartAsync(areSearches: true);
            await StartAsync(areSearches: false);
            await WaitForWorkAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(entries.Values.Select(entry => entry.Stop.CancelAsync()));
        foreach (var name in entries.Keys.ToList())
            await RemoveAsync(name);
    }

    /// <summary>Waits until some work ends, but at most for one interval.</summary>
    private async Task WaitForWorkAsync()
    {
        using var timer = new CancellationTokenSource();
        var running = entries.Values.Select(entry => entry.Work).Where(work => !work.IsCompleted);
        await Task.WhenAny([Task.Delay(FetchFolder.Interval, timer.Token), .. running]);
        await timer.CancelAsync();
    }

    private Entry Read(string name)
    {
        var request = folder.FindRequest(name);
        return new Entry(request, request is null ? 1 : archives.GetAtOnce(request.Slide.Archive));
    }

    private async Task StartAsync(bool areSearches)
    {
        foreach (var (name, entry) in entries.Where(e => !e.Value.IsStarted && e.Value.IsSearch == areSearches)
            .OrderBy(e => e.Key, StringComparer.Ordinal).ToList())
        {
            var busy = entries.Where(e => e.Value.IsSearch == areSearches && e.Value.TakesRoom).Select(e => e.Key).ToList();
            if (busy.Count >= entry.AtOnce)
            {
                if (busy.MaxBy(GetIdleTime) is { } oldest && GetIdleTime(oldest) > MinIdleTime)
                    await RemoveAsync(oldest);
                return;
            }

            (entry.IsStarted, entry.Work) = (true, Task.Run(() => AnswerAsync(name, entry)));
        }
    }

    private async Task AnswerAsync(string name, Entry entry)
    {
        var answer = entry.Request is { } request ? await archives.AnswerAsync(request, folder.FilesOf(name), entry.Stop.Token)
            : new FetchAnswer([], FetchFailure.Missing);
        entry.HasFailed = answer.Failure is not null;
        folder.Answer(name, answer);
    }

    /// <summary>Gets the time since a cached slide has arrived or was used, or since it has failed; zero for other requests.</summary>
    private TimeSpan GetIdleTime(string name)
    {
        if (entries[name] is not { Request.Kind: FetchKind.Cache, IsStarted: true, Work.IsCompleted: true } entry)
            return TimeSpan.Zero;
        var (answered, used) = (File.GetLastWriteTimeUtc(folder.AnswerOf(name)), File.GetLastWriteTimeUtc(folder.RequestOf(name)));
        return time.GetUtcNow() - (entry.HasFailed || answered > used ? answered : used);
    }

    private async Task RemoveAsync(string name)
    {
        entries.Remove(name, out var entry);
        await entry!.Stop.CancelAsync();
        await entry.Work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        entry.Stop.Dispose();
        folder.Release(name);
        ScratchSpace.Delete(folder.AnswerOf(name));
        ScratchSpace.Delete(folder.FilesOf(name));
    }

    /// <param name="Request">Null if it is invalid.</param>
    private sealed record Entry(FetchRequest? Request, int AtOnce)
    {
        public CancellationTokenSource Stop { get; } = new();

        public Task Work { get; set; } = Task.CompletedTask;

        public bool IsStarted { get; set; }

        public bool HasFailed { get; set; }

        public bool IsSearch => Request is null or { Kind: FetchKind.Search };

        public bool TakesRoom => IsStarted && !HasFailed && !(IsSearch && Work.IsCompleted);
    }
}
