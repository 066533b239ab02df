using System.Runtime.CompilerServices;
using Grpc.Core;

namespace Lamella.Transport;

/// <summary>
/// Makes single attempts to move a blob as an HTTP body (<see cref="BodyRoutes"/>). The coordinator's errors and those of the network are
/// thrown as <see cref="RpcException"/>. A piece is valid until the next one is requested.
/// </summary>
/// <param name="version">The version of HTTP.</param>
internal sealed class BlobRequests(HttpClient client, Version version)
{
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> DownloadAsync(string sha256, long offset,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var watch = new StallWatch(cancellation);
        using var response = await SendAsync(HttpMethod.Get, BodyRoutes.PathOf(BodyRoutes.Blobs, sha256, offset), null, watch);
        await using var body = await response.Content.ReadAsStreamAsync(cancellation);
        using var piece = new PieceBuffer();
        while (await watch.WaitAsync(stall => piece.FillAsync(body, stall)) is { IsEmpty: false } bytes)
            yield return bytes;
    }

    /// <summary>Asks how much of an upload the coordinator has.</summary>
    public async Task<(long Length, bool IsWhole)> FindAsync(string sha256, CancellationToken cancellation)
    {
        using var watch = new StallWatch(cancellation);
        using var response = await SendAsync(HttpMethod.Head, BodyRoutes.Uploads + sha256, null, watch);
        return long.TryParse(Header(BodyRoutes.LengthHeader), NumberStyles.None, CultureInfo.InvariantCulture, out var length)
            && bool.TryParse(Header(BodyRoutes.WholeHeader), out var isWhole)
            ? (length, isWhole)
            : throw WireMapping.Malformed("the state of the upload is missing");

        string? Header(string name) => response.Headers.TryGetValues(name, out var values) ? values.First() : null;
    }

    /// <param name="length">The length of the whole file.</param>
    /// <param name="pieces">The file from the offset on.</param>
    public async Task UploadAsync(string sha256, long offset, long length, IAsyncEnumerable<ReadOnlyMemory<byte>> pieces,
        CancellationToken cancellation)
    {
        using var watch = new StallWatch(cancellation);
        using var content = new UploadContent(pieces, length - offset, watch);
        try
        {
            using var response = await SendAsync(HttpMethod.Put, BodyRoutes.PathOf(BodyRoutes.Uploads, sha256, offset), content, watch);
        }
        catch (RpcException) when (content.SourceFault is { } fault)
        {
            fault.Throw();
        }
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, HttpContent? content, StallWatch watch)
    {
        using var request = new HttpRequestMessage(method, path)
        {
            Content = content,
            Version = version,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        var response = await watch.WaitAsync<HttpResponseMessage>(
            stall => new(client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stall)));
        if (response.IsSuccessStatusCode)
            return response;
        using (response)
            throw WireFaults.FromWire(response);
    }
}
