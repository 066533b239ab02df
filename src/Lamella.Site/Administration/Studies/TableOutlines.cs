namespace Lamella.Site;

/// <summary>
/// Has a worker outline a table of the data folder, and keeps its outline until the file changes, because its form is usually sent
/// several times. Thread-safe.
/// </summary>
internal sealed class TableOutlines(DataFolder data, SiteFolder folder, IExecutor executor) : IAsyncDisposable
{
    private readonly CancellationTokenSource closing = new();
    private readonly List<Outlining> started = [];

    /// <summary>Starts on the newest table, which a steward will most likely choose, unless that was tried.</summary>
    public void Prepare()
    {
        if (data.List().Tables.Select(name => Describe(data.PathOf(name))).MaxBy(table => table.Changed) is { } newest)
            _ = Start(newest, repeatsFailure: false);
    }

    /// <exception cref="LamellaException">The table is not in the data folder, or is unreadable.</exception>
    public Task<TableOutline> GetAsync(string table, CancellationToken cancellation) =>
        Start(Describe(data.Require(table, choices => choices.Tables)), repeatsFailure: true).WaitAsync(cancellation);

    /// <summary>Gets a table's outline if a worker has made it already; otherwise null.</summary>
    public TableOutline? FindReady(string table)
    {
        if (!data.List().Tables.Contains(table))
            return null;
        var file = Describe(data.PathOf(table));
        lock (started)
            return started.Find(one => one.Table == file && one.Work.IsCompletedSuccessfully)?.Work.Result;
    }

    public async ValueTask DisposeAsync()
    {
        await closing.CancelAsync();
        Task all;
        lock (started)
            all = Task.WhenAll(started.Select(one => one.Work));
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        closing.Dispose();
    }

    private static TableFile Describe(string path)
    {
        var file = new FileInfo(path);
        var target = file.ResolveLinkTarget(returnFinalTarget: true) ?? file;
        return new TableFile(file.FullName, target.FullName, target.LastWriteTimeUtc);
    }

    private Task<TableOutline> Start(TableFile table, bool repeatsFailure)
    {
        lock (started)
        {
            if (started.Find(one => one.Table == table && !(repeatsFailure && one.Work.IsFaulted)) is { } known)
                return known.Work;
            started.RemoveAll(one => one.Work.IsCompleted && (one.Table.Path == table.Path || !File.Exists(one.Table.Path)));
            var stop = closing.Token;
            started.Add(new Outlining(table, Task.Run(() => new WorkerQuestions(executor, folder.RequirePrivateJobs())
                .AskAsync(new TableJob(table.Path), JobAnswers.Table.Read, null, stop))));
            return started[^1].Work;
        }
    }

    /// <param name="Target">The file itself, if the path is a link.</param>
    private sealed record TableFile(string Path, string Target, DateTime Changed);

    private sealed record Outlining(TableFile Table, Task<TableOutline> Work);
}
