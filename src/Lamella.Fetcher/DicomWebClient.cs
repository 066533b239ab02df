using System.Collections.Concurrent;
using System.Net;

namespace Lamella.Fetcher;

/// <summary>Retrieves slides by WADO-RS (DICOM PS3.18, 10.4): as a series, or else instance by instance.</summary>
/// <remarks>
/// A cut or partial transfer is tried up to seven times, and Retry-After is obeyed for up to 15 minutes. Redirects are followed,
/// but credentials go only to the policy's host and port.
/// </remarks>
internal sealed class DicomWebClient(SlideArchive archive, TimeProvider time) : IArchiveClient, IDisposable
{
    /// <summary>The transfer syntaxes of JPEG, JPEG 2000 and uncompressed pixels.</summary>
    private static readonly string[] Syntaxes =
        ["1.2.840.10008.1.2.4.50", "1.2.840.10008.1.2.4.90", "1.2.840.10008.1.2.4.91", "1.2.840.10008.1.2.1"];

    private static readonly string[] SeriesTypes = ListTypes("multipart/related; type=\"application/dicom\"");

    /// <summary>An instance has two forms. Both are tried with the stored syntax before any other.</summary>
    private static readonly string[] InstanceTypes =
        [.. SeriesTypes.Zip(ListTypes("application/dicom")).SelectMany(forms => new[] { forms.First, forms.Second })];

    private readonly ArchiveConnection connection = new(archive, time);
    private readonly ConcurrentDictionary<(string Id, string File), ArchivedSeries> found = [];

    /// <summary>Gets the number of attempts: few until a search has succeeded, so that a wrong setting shows soon.</summary>
    public int MaxAttempts => found.IsEmpty ? 4 : 7;

    private DicomPages Pages => new(archive, connection);

    public async Task<FetchAnswer> SearchAsync(string id, CancellationToken cancellation)
    {
        var search = new DicomSearch(archive, Pages, id);
        var answer = await search.RunAsync(cancellation);
        foreach (var series in search.Found)
            found[(id, series.File)] = series;
        return answer;
    }

    public async Task FetchAsync(ArchivedSlide slide, string folder, CancellationToken cancellation)
    {
        if (!found.ContainsKey((slide.Id, slide.File)))
            await SearchAsync(slide.Id, cancellation);
        var series = found.GetValueOrDefault((slide.Id, slide.File)) ?? throw new FetchException(FetchFailure.Missing);
        var resource = $"studies/{series.Study}/series/{series.Series}";
        var download = new DicomDownload(archive, folder);
        var status = await RetrieveAsync(resource, isInstance: false, download, cancellation);
        var instances = new List<DicomMatch>();
        if (ArchiveConnection.IsUnsupported(status))
        {
            var query = $"{resource}/instances?includefield={DicomMatch.Instance}";
            instances = await Pages.TryListAsync(query, DicomMatch.Instance, cancellation) ?? [];
        }

        if (instances.Count == 0)
            RequireSuccess(status);
        foreach (var uid in instances.Select(instance => instance[DicomMatch.Instance]))
            RequireSuccess(await RetrieveAsync($"{resource}/instances/{uid}", isInstance: true, download, cancellation));
        if (download.FileCount < Math.Max(instances.Count, series.MinInstances))
            throw CreatePartialError();
    }

    public void Dispose() => connection.Dispose();

    /// <summary>
    /// Lists what to ask for in turn: the stored syntax, because the default is uncompressed; then any readable one; then each of these
    /// alone, because some servers refuse a list with one that they do not know.
    /// </summary>
    private static string[] ListTypes(string mediaType)
    {
        var named = Array.ConvertAll(Syntaxes, syntax => $"{mediaType}; transfer-syntax={syntax}");
        return [$"{mediaType}; transfer-syntax=*", string.Join(", ", named), .. named];
    }

    private static FetchException CreatePartialError() => FetchException.Transient("The archive sent only a part of the slide.");

    private static void RequireSuccess(HttpStatusCode status)
    {
        if (status == HttpStatusCode.OK)
            return;
        throw status switch
        {
            HttpStatusCode.PartialContent => CreatePartialError(),
            HttpStatusCode.Gone or HttpStatusCode.NoContent => new FetchException(FetchFailure.Missing),
            _ => new FetchException(FetchFailureKind.Slide, $"The archive lists the slide, but refuses to send it (HTTP {(int)status}).",
                "Ask its administrator whether this account may retrieve the series as it is stored."),
        };
    }

    /// <returns>The status of the last reply.</returns>
    private async Task<HttpStatusCode> RetrieveAsync(string resource, bool isInstance, DicomDownload download,
        CancellationToken cancellation)
    {
        var status = HttpStatusCode.NotAcceptable;
        foreach (var type in isInstance ? InstanceTypes : SeriesTypes)
        {
            using var reply = await connection.GetAsync(resource, type, cancellation);
            status = reply.StatusCode;
            if (status == HttpStatusCode.OK)
                await download.SaveAsync(reply.Content, isInstance, cancellation);
            if (status is not (HttpStatusCode.NotAcceptable or HttpStatusCode.BadRequest or HttpStatusCode.UnsupportedMediaType))
                break;
        }

        return status;
    }
}
