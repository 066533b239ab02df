using System.Text.RegularExpressions;
using Microsoft.AspNetCore.WebUtilities;

namespace Lamella.Fetcher;

/// <summary>Writes each instance of a slide to a file without parsing it. The limits apply to all its replies together.</summary>
internal sealed partial class DicomDownload(SlideArchive archive, string folder)
{
    private const int BufferBytes = 1 << 16, MaxParts = 10_000;

    private readonly byte[] buffer = new byte[BufferBytes];
    private long bytes;
    private int partCount;

    public int FileCount { get; private set; }

    /// <param name="isInstance">Whether one instance was asked for, which may come without parts.</param>
    public async Task SaveAsync(HttpContent content, bool isInstance, CancellationToken cancellation)
    {
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        silence.CancelAfter(ArchiveConnection.MaxSilence);
        var type = content.Headers.NonValidated.TryGetValues("Content-Type", out var stated) ? $"{stated}" : "";
        var body = await content.ReadAsStreamAsync(cancellation);
        if (isInstance && IsDicom(type))
        {
            await SavePartAsync(body, type, silence);
            return;
        }

        if (Boundary().Match(type) is not { Success: true } mark)
        {
            throw new FetchException(FetchFailureKind.Slide, "The archive's reply is not multipart/related.",
                "Ask its administrator whether the address offers WADO-RS.");
        }

        var parts = new MultipartReader(mark.Groups["text"].Value, body, BufferBytes);
        while (await parts.ReadNextSectionAsync(silence.Token) is { } part)
            await SavePartAsync(part.Body, part.ContentType, silence);
    }

    private static bool IsDicom(string? type) =>
        type?.Split(';')[0].Trim().ToLowerInvariant() is null or "application/dicom" or "application/octet-stream";

    /// <summary>Finds the boundary also beside an unquoted <c>type=application/dicom</c>, which a strict parser refuses.</summary>
    [GeneratedRegex("""^multipart/related.*;\s*boundary=(?:"(?<text>[^"]+)"|(?<text>[^;\s]+))""", RegexOptions.IgnoreCase)]
    private static partial Regex Boundary();

    private async Task SavePartAsync(Stream part, string? type, CancellationTokenSource silence)
    {
        partCount++;
        if (partCount > MaxParts)
        {
            throw new FetchException(FetchFailureKind.Slide, $"The archive's reply exceeds the limit of {MaxParts:N0} parts for a slide.",
                "Ask its administrator to check the series.");
        }

        // Other parts are status reports, which are only counted.
        await using var file = IsDicom(type) ? File.Create(Path.Combine(folder, $"{FileCount++:D6}.dcm")) : Stream.Null;
        while (true)
        {
            var count = await part.ReadAsync(buffer, silence.Token);
            if (count == 0)
                return;
            bytes += count;
            if (bytes > archive.MaxBytes)
                throw FetchException.TooLarge(archive);
            await file.WriteAsync(buffer.AsMemory(0, count), silence.Token);
            silence.CancelAfter(ArchiveConnection.MaxSilence);
        }
    }
}
