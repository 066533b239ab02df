namespace Lamella.Fetcher;

/// <summary>Answers requests from the archives that the policy names at that moment, and repeats failed attempts. Thread-safe.</summary>
/// <param name="policy">The policy's file.</param>
internal sealed class ArchiveClients(string policy, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(15);

    private readonly List<(SlideArchive Archive, IArchiveClient Client)> clients = [];

    /// <summary>Gets how many requests an archive gets at a time.</summary>
    public int GetAtOnce(string archive)
    {
        try
        {
            return PolicyArchives.Require(policy, archive).AtOnce;
        }
        catch (LamellaException)
        {
            // The request's answer will have the error.
            return 1;
        }
    }

    /// <param name="folder">The folder for the slide's files; after a failure it does not exist.</param>
    public async Task<FetchAnswer> AnswerAsync(FetchRequest request, string folder, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            IArchiveClient? client = null;
            try
            {
                client = Find(request.Slide.Archive);
                if (request.Kind == FetchKind.Search)
                    return await client.SearchAsync(request.Slide.Id, cancellation);
                await client.FetchAsync(request.Slide, Directory.CreateDirectory(folder).FullName, cancellation);
                return new FetchAnswer([]);
            }
            catch (Exception fault) when (!cancellation.IsCancellationRequested)
            {
                ScratchSpace.Delete(folder);
                var (error, backoff) = (Describe(fault), TimeSpan.FromSeconds(1 << (attempt - 1)));
                if (error.RetryAfter is not { } wait || wait > MaxWait || client is null || attempt >= client.MaxAttempts)
                    return new FetchAnswer([], error.Failure);
                await Task.Delay(wait > backoff ? wait : backoff, time, cancellation);
            }
        }
    }

    public void Dispose() => clients.ForEach(known => (known.Client as IDisposable)?.Dispose());

    private static FetchException Describe(Exception fault) => fault switch
    {
        FetchException known => known,
        LamellaException known => new(FetchFailureKind.Archive, known.Fault, known.Remedy),
        _ when Disk.IsFull(fault) => new(FetchFailureKind.Archive, "The disk of the scratch folder is full or read-only.",
            "Free some space, or lower 'atOnce' of the archive in the policy. Then try again."),
        IOException or HttpRequestException or OperationCanceledException => FetchException.Transient("The transfer was interrupted."),
        _ => FetchException.Transient($"The archive's reply is invalid ({fault.GetType().Name})."),
    };

    private IArchiveClient Find(string name)
    {
        var archive = PolicyArchives.Require(policy, name);
        lock (clients)
        {
            if (clients.Find(known => known.Archive.IsSameAs(archive)).Client is { } client)
                return client;
            clients.Add((archive, archive.Address is null ? new CommandClient(archive, time) : new DicomWebClient(archive, time)));
            return clients[^1].Client;
        }
    }
}
