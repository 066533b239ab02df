using System.Runtime.CompilerServices;
using Google.Protobuf;
using Grpc.Core;

namespace Lamella.Transport;

/// <summary>Moves blobs as HTTP/1.1 bodies: version 2.</summary>
internal sealed class BodyBlobCalls(CoordinatorChannel channel) : IBlobCalls
{
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> DownloadAsync(Wire.DownloadRequest request,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var watch = new StallWatch(cancellation);
        using var response = await SendAsync(HttpMethod.Get, PathOf(BodyRoutes.Blobs, request.Blob, request.Offset), null, watch);
        await using var body = await response.Content.ReadAsStreamAsync(cancellation);
        using var piece = new PieceBuffer();
        while (await watch.WaitAsync(stall => piece.FillAsync(body, stall)) is { IsEmpty: false } bytes)
            yield return bytes;
    }

    public async Task<Wire.FindReply> FindAsync(Wire.FindRequest request, CancellationToken cancellation)
    {
        using var watch = new StallWatch(cancellation);
        using var response = await SendAsync(HttpMethod.Head, BodyRoutes.Uploads + WireMapping.HashFromWire(request.Blob), null, watch);
        return long.TryParse(Header(BodyRoutes.LengthHeader), NumberStyles.None, CultureInfo.InvariantCulture, out var length)
            && bool.TryParse(Header(BodyRoutes.WholeHeader), out var isWhole)
            ? new Wire.FindReply { Length = length, Whole = isWhole }
            : throw WireMapping.Malformed("the state of the upload is missing");

        string? Header(string name) => response.Headers.TryGetValues(name, out var values) ? values.First() : null;
    }

    public async Task UploadAsync(Wire.UploadStart start, IAsyncEnumerable<ReadOnlyMemory<byte>> pieces, CancellationToken cancellation)
    {
        using var watch = new StallWatch(cancellation);
        using var content = new UploadContent(pieces, start.Length - start.Offset, watch);
        try
        {
            using var response = await SendAsync(HttpMethod.Put, PathOf(BodyRoutes.Uploads, start.Blob, start.Offset), content, watch);
        }
        catch (RpcException) when (content.SourceFault is { } fault)
        {
            fault.Throw();
        }
    }

    private static string PathOf(string route, ByteString blob, long offset) =>
        string.Create(CultureInfo.InvariantCulture, $"{route}{WireMapping.HashFromWire(blob)}?{BodyRoutes.Offset}={offset}");

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, HttpContent? content, StallWatch watch)
    {
        using var request = new HttpRequestMessage(method, path) { Content = content };
        var response = await watch.WaitAsync<HttpResponseMessage>(
            stall => new(channel.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stall)));
        if (response.IsSuccessStatusCode)
            return response;
        using (response)
            throw WireFaults.FromWire(response);
    }
}
