using System.Buffers;
using Google.Protobuf;
using Grpc.Core;

namespace Lamella.Transport;

/// <summary>Sends and receives blobs as gRPC messages (version 1); a transfer resumes where the last attempt stopped.</summary>
internal sealed class BlobService(ISiteFiles blobs, CallerAuthentication callers) : Wire.Blobs.BlobsBase
{
    public override async Task Download(Wire.DownloadRequest request, IServerStreamWriter<Wire.Chunk> responseStream,
        ServerCallContext context)
    {
        using var guard = callers.WatchCertificate(context);
        var buffer = ArrayPool<byte>.Shared.Rent(PieceBuffer.Bytes);
        try
        {
            await using var file = await blobs.OpenAtAsync(guard.Site, WireMapping.HashFromWire(request.Blob), request.Offset);
            for (int count; (count = await file.ReadAsync(buffer.AsMemory(0, PieceBuffer.Bytes), guard.Cancellation)) > 0;)
            {
                // The message has been sent when the call returns, so the buffer can be reused.
                await responseStream.WriteAsync(new Wire.Chunk { Data = UnsafeByteOperations.UnsafeWrap(buffer.AsMemory(0, count)) },
                    guard.Cancellation);
                blobs.RecordSent(count);
            }
        }
        catch (OperationCanceledException) when (guard.RejectionReason is { } why)
        {
            throw WireFaults.ToWire(why);
        }
        catch (LamellaException fault)
        {
            throw WireFaults.ToWire(fault);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    public override async Task<Wire.FindReply> Find(Wire.FindRequest request, ServerCallContext context)
    {
        var site = callers.RequireSite(context);
        try
        {
            var (length, whole) = await blobs.FindAsync(site, WireMapping.HashFromWire(request.Blob));
            return new Wire.FindReply { Length = length, Whole = whole };
        }
        catch (LamellaException fault)
        {
            throw WireFaults.ToWire(fault);
        }
    }

    public override async Task<Wire.UploadReply> Upload(IAsyncStreamReader<Wire.UploadFrame> requestStream, ServerCallContext context)
    {
        using var guard = callers.WatchCertificate(context);
        try
        {
            if (!await requestStream.ReadNextAsync(guard.Cancellation)
                || requestStream.Current.Start is not { Length: >= 0 } start)
                throw WireMapping.Malformed("an upload must start with the file it sends");
            await using var update =
                await blobs.ReceiveAtAsync(guard.Site, WireMapping.HashFromWire(start.Blob), start.Offset, start.Length);
            while (await requestStream.ReadNextAsync(guard.Cancellation))
            {
                var piece = requestStream.Current.Data.Memory;
                if (update.Length + piece.Length > start.Length)
                    throw WireMapping.Malformed("the upload is longer than declared");
                await update.WriteAsync(piece);
            }

            if (update.Length == start.Length)
                await update.CompleteAsync();
            return new Wire.UploadReply { Length = update.Length };
        }
        catch (OperationCanceledException) when (guard.RejectionReason is { } why)
        {
            throw WireFaults.ToWire(why);
        }
        catch (LamellaException fault)
        {
            throw WireFaults.ToWire(fault);
        }
    }
}
