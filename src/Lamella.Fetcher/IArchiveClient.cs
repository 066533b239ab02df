namespace Lamella.Fetcher;

/// <summary>Makes one attempt to get something from an archive, and throws <see cref="FetchException"/> if that fails.</summary>
internal interface IArchiveClient
{
    int MaxAttempts { get; }

    /// <summary>Lists what can be fetched for an identifier, as values of <see cref="ArchivedSlide.File"/>.</summary>
    Task<FetchAnswer> SearchAsync(string id, CancellationToken cancellation);

    /// <summary>Copies a slide into an empty folder.</summary>
    Task FetchAsync(ArchivedSlide slide, string folder, CancellationToken cancellation);
}
