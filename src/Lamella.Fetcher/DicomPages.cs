using System.Net;

namespace Lamella.Fetcher;

/// <summary>Reads all pages of a search by QIDO-RS (DICOM PS3.18, 10.6), one at a time.</summary>
internal sealed class DicomPages(SlideArchive archive, ArchiveConnection connection)
{
    private const string Json = "application/dicom+json";
    private const int PageSize = 100, MaxMatches = 2_000, MaxPageBytes = 16 << 20;

    /// <summary>Reads pages until one has nothing new, because some servers shorten a page without the standard's warning.</summary>
    /// <param name="uidTag">The UID that tells matches apart, and orders them.</param>
    public async Task<List<DicomMatch>> ListAsync(string query, string uidTag, CancellationToken cancellation)
    {
        var found = new SortedDictionary<string, DicomMatch>(StringComparer.Ordinal);
        for (var offset = 0; offset < MaxMatches;)
        {
            using var reply = await connection.GetAsync($"{query}&limit={PageSize}&offset={offset}", Json, cancellation);
            var page = await ReadPageAsync(reply, isRoot: uidTag == DicomMatch.Study, cancellation);
            var before = found.Count;
            foreach (var match in page.Where(match => DicomMatch.IsUid(match[uidTag])))
                found[match[uidTag]] = match;
            offset += page.Length;
            if (found.Count > before)
                continue;
            if (page.Length >= PageSize || (page.Length > 0 && AnnouncesMore(reply)))
                break;
            return [.. found.Values];
        }

        throw new FetchException(FetchFailureKind.Slide,
            $"The archive does not list all matches of the search, or they reach the limit of {MaxMatches:N0}.",
            "Ask its administrator whether it supports 'offset', and searches by this kind of identifier.");
    }

    /// <summary>Lists the matches of a search that not every archive offers; null if this one refuses it.</summary>
    public async Task<List<DicomMatch>?> TryListAsync(string query, string uidTag, CancellationToken cancellation)
    {
        try
        {
            return await ListAsync(query, uidTag, cancellation);
        }
        catch (FetchException fault) when (fault.IsUnsupported)
        {
            return null;
        }
    }

    private static bool AnnouncesMore(HttpResponseMessage reply) => reply.Headers.NonValidated.TryGetValues("Warning", out var warnings)
        && warnings.Any(warning => warning.Contains("additional results", StringComparison.OrdinalIgnoreCase));

    /// <param name="isRoot">Whether the resource is one that every service has.</param>
    private async Task<DicomMatch[]> ReadPageAsync(HttpResponseMessage reply, bool isRoot, CancellationToken cancellation)
    {
        if (reply.IsSuccessStatusCode && Parse(await ReadBodyAsync(reply.Content, cancellation)) is { } matches)
            return matches;
        var kind = isRoot && reply.StatusCode != HttpStatusCode.BadRequest ? FetchFailureKind.Archive : FetchFailureKind.Slide;
        throw new FetchException(kind, $"{archive.Address} answered a search without a list of matches (HTTP {(int)reply.StatusCode}).",
            "Check that the policy has the DICOMweb address, without /studies, and that the account may search.")
        {
            IsUnsupported = ArchiveConnection.IsUnsupported(reply.StatusCode),
        };
    }

    private static async Task<byte[]> ReadBodyAsync(HttpContent content, CancellationToken cancellation)
    {
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        silence.CancelAfter(ArchiveConnection.MaxSilence);
        try
        {
            await content.LoadIntoBufferAsync(MaxPageBytes, silence.Token);
        }
        catch (HttpRequestException fault) when (fault.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            throw new FetchException(FetchFailureKind.Slide,
                $"The archive's reply to a search is too large: the limit for a page is {MaxPageBytes >> 20} MiB.",
                "Ask its administrator whether it supports 'limit', and can leave binary data out of its lists.");
        }

        return await content.ReadAsByteArrayAsync(cancellation);
    }

    /// <returns>Null if the reply is no list.</returns>
    private static DicomMatch[]? Parse(ReadOnlyMemory<byte> body)
    {
        if (body.Span.StartsWith(Encoding.UTF8.Preamble))
            body = body[Encoding.UTF8.Preamble.Length..];
        body = body[Ascii.Trim(body.Span)];
        if (body.IsEmpty)
            return [];
        if (body.Span[0] != '[')
            return null;

        // Some archives send names in the encoding of their files.
        if (!System.Text.Unicode.Utf8.IsValid(body.Span))
            body = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(body.Span));
        using var page = JsonDocument.Parse(body);
        return [.. page.RootElement.EnumerateArray().Take(MaxMatches).Select(match => new DicomMatch(match))];
    }
}
