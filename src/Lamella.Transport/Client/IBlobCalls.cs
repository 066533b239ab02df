namespace Lamella.Transport;

/// <summary>
/// Makes single attempts to move a blob, in one version of the protocol. The coordinator's errors and those of the network are thrown as
/// <see cref="Grpc.Core.RpcException"/>. A piece is valid until the next one is requested.
/// </summary>
internal interface IBlobCalls
{
    IAsyncEnumerable<ReadOnlyMemory<byte>> DownloadAsync(Wire.DownloadRequest request, CancellationToken cancellation);

    Task<Wire.FindReply> FindAsync(Wire.FindRequest request, CancellationToken cancellation);

    Task UploadAsync(Wire.UploadStart start, IAsyncEnumerable<ReadOnlyMemory<byte>> pieces, CancellationToken cancellation);
}
