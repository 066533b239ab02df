namespace Lamella.Site;

/// <summary>
/// Sends statements through the gate. Small files travel with the statement that names them; others go first. Unsent statements stay in the
/// outbox.
/// </summary>
/// <param name="gate">Sends the messages.</param>
/// <param name="pathOf">Finds a statement's file; null when it no longer exists.</param>
/// <param name="faults">Records errors.</param>
internal sealed class StatementDispatcher(EgressGate gate, Func<SiteStatement, StatementFile, string?> pathOf, SiteFaults faults)
    : ICoordinatorConnection, IAsyncDisposable
{
    private readonly Lock sending = new();
    private readonly CancellationTokenSource stop = new();
    private ImmutableArray<StatementFile> uploaded = [];
    private Task uploading = Task.CompletedTask;

    /// <summary>Stops the running upload; null while none runs.</summary>
    private CancellationTokenSource? upload;
    private SignedStatement? next;
    private SignedStatement? sent;
    private SignedStatement? uploadedFor;
    private SignedStatement? missingFor;

    public void Send(SiteReport report) => gate.Send(report);

    public void Send(SignedStatement statement)
    {
        lock (sending)
        {
            next = statement;
            if (ReferenceEquals(statement, sent))
                return;

            // U5 send
            var files = StatementFile.ListOf(statement.Statement);
            if (files.All(uploaded.Contains))
                SendNow(statement, []);
            else if (files.Sum(file => file.Bytes) <= SmallFiles.MaxFileBytes && gate.CanCarryFiles
                && !ReferenceEquals(statement, missingFor))
                SendNow(statement, files);
            else if (upload is null)
            {
                upload = CancellationTokenSource.CreateLinkedTokenSource(stop.Token);
                uploading = UploadAsync(statement, files, upload.Token);
            }
        }
    }

    /// <summary>Stops the statement's upload, and does not send it afterwards.</summary>
    public void OnWithdrawn(SignedStatement statement)
    {
        lock (sending)
        {
            var files = StatementFile.ListOf(statement.Statement);
            if (next is not null && StatementFile.ListOf(next.Statement).Intersect(files).Any())
            {
                next = null;
                upload?.Cancel();
            }

            gate.OnWithdrawn(statement);
        }
    }

    /// <summary>Marks unanswered messages to be sent again.</summary>
    public void Retry()
    {
        lock (sending)
            sent = null;
    }

    /// <summary>
    /// Uploads files that the coordinator misses, at once. If they were already uploaded for this statement, the next tick does it, so
    /// that a coordinator cannot cause endless uploads.
    /// </summary>
    public void ResendFile()
    {
        SignedStatement? again;
        lock (sending)
        {
            (uploaded, missingFor) = ([], next);
            if (ReferenceEquals(sent, uploadedFor))
                return;
            sent = null;
            again = next;
        }

        if (again is not null)
            Send(again);
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await uploading;
        stop.Dispose();
    }

    private List<OutgoingFile> Find(SiteStatement statement, ImmutableArray<StatementFile> files) =>
        [.. files.Select(file => pathOf(statement, file) is { } path ? new OutgoingFile(file, path) : null).OfType<OutgoingFile>()];

    private void SendNow(SignedStatement statement, ImmutableArray<StatementFile> files)
    {
        try
        {
            gate.Send(statement, Find(statement.Statement, files));
            sent = gate.IsConnected ? statement : null;
            if (sent is not null)
                faults.Clear(SiteFaults.Sending);
        }
        catch (Exception fault) when (fault is LamellaException or IOException or UnauthorizedAccessException)
        {
            faults.Report(SiteFaults.Sending, fault);
        }
    }

    private async Task UploadAsync(SignedStatement statement, ImmutableArray<StatementFile> files, CancellationToken cancellation)
    {
        // The caller holds the lock.
        await Task.Yield();
        try
        {
            foreach (var file in Find(statement.Statement, files))
                await gate.UploadAsync(statement.Statement, file, cancellation);
            lock (sending)
                (uploaded, uploadedFor) = (files, statement);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // The statement was withdrawn, or the site is stopping.
        }
        catch (Exception fault)
        {
            // Whatever it is, the statement stays in the outbox, and the next tick tries again.
            faults.Report(SiteFaults.Sending, fault);
            return;
        }
        finally
        {
            lock (sending)
            {
                upload!.Dispose();
                upload = null;
            }
        }

        // The statement may have been removed or renumbered in the meantime.
        lock (sending)
        {
            if (next is not null && !stop.IsCancellationRequested)
                Send(next);
        }
    }
}
