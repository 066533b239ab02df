using System.Runtime.CompilerServices;
using Google.Protobuf;

namespace Lamella.Transport;

/// <summary>Moves blobs as gRPC messages: version 1.</summary>
internal sealed class GrpcBlobCalls(CoordinatorChannel channel) : IBlobCalls
{
    private readonly Wire.Blobs.BlobsClient client = new(channel.Channel);

    public async IAsyncEnumerable<ReadOnlyMemory<byte>> DownloadAsync(Wire.DownloadRequest request,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var call = client.Download(request, cancellationToken: cancellation);
        while (await call.ResponseStream.MoveNext(cancellation))
            yield return call.ResponseStream.Current.Data.Memory;
    }

    public async Task<Wire.FindReply> FindAsync(Wire.FindRequest request, CancellationToken cancellation) =>
        await client.FindAsync(request, cancellationToken: cancellation);

    public async Task UploadAsync(Wire.UploadStart start, IAsyncEnumerable<ReadOnlyMemory<byte>> pieces, CancellationToken cancellation)
    {
        using var call = client.Upload(cancellationToken: cancellation);
        await call.RequestStream.WriteAsync(new Wire.UploadFrame { Start = start }, cancellation);
        await foreach (var piece in pieces)
            await call.RequestStream.WriteAsync(new Wire.UploadFrame { Data = UnsafeByteOperations.UnsafeWrap(piece) }, cancellation);
        await call.RequestStream.CompleteAsync();
        await call.ResponseAsync;
    }
}
