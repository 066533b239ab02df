using System.Buffers;
using System.Net;
using System.Net.Sockets;
using Grpc.Core;

namespace Lamella.Transport;

/// <summary>
/// Moves blobs over a connection of its own. After a lost connection it reconnects and resumes at the byte where it stopped.
/// </summary>
internal sealed class BlobTransfer : IDisposable
{
    private readonly SiteIdentity identity;
    private readonly TimeProvider time;
    private readonly IWebProxy? proxy;
    private readonly Lock gate = new();
    private CoordinatorChannel channel;
    private string dialledWith;

    /// <summary>Creates the transfer without connecting.</summary>
    public BlobTransfer(SiteIdentity identity, TimeProvider time, IWebProxy? proxy = null)
    {
        (this.identity, this.time, this.proxy) = (identity, time, proxy);
        (channel, dialledWith) = (CoordinatorChannel.Of(identity, proxy), identity.Certificate.Thumbprint);
    }

    /// <summary>Receives the size of each request before it is sent.</summary>
    public Action<long>? OnRequest { get; init; }

    /// <summary>Gets the current speed limit in bytes per second, for either direction; null: unlimited.</summary>
    public Func<long?> GetMaxBytesPerSecond { get; init; } = () => null;

    /// <summary>Gets the site's stream, which brings small files; null for none.</summary>
    public SiteConnection? Connection { get; init; }

    /// <summary>Downloads a blob into a file, resumes a partial one, and checks the result against its hash.</summary>
    /// <param name="maxBytes">Maximum size in bytes, so that a coordinator cannot fill a site's disk.</param>
    /// <exception cref="LamellaException">The coordinator refuses the blob, or sent other bytes.</exception>
    public async Task DownloadAsync(string sha256, string path, long maxBytes, CancellationToken cancellation)
    {
        // Hashed on arrival, so that a large model is not read twice.
        var isTooLong = false;
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        await using (var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read, bufferSize: 0))
        {
            await HashAsync(file, hash, cancellation);
            var pace = new BandwidthLimiter(GetMaxBytesPerSecond, time);
            await TryUntilDoneAsync(
                async calls =>
                {
                    await foreach (var piece in Request(calls, sha256, file.Length, cancellation))
                    {
                        if (isTooLong = file.Length + piece.Length > maxBytes)
                            return;
                        file.Write(piece.Span);
                        hash.AppendData(piece.Span);
                        await pace.WaitAsync(piece.Length, cancellation);
                    }
                },
                () => file.Length,
                cancellation);
        }

        if (!isTooLong && Convert.ToHexStringLower(hash.GetHashAndReset()) == sha256)
            return;
        File.Delete(path);
        if (isTooLong)
            throw TooLong(sha256, maxBytes);
        throw new LamellaException(ErrorCodes.BlobCorrupt, $"Blob {sha256} failed its SHA-256 check.", "The site downloads it again.");
    }

    /// <summary>Downloads a file that the coordinator signs for each request, so that it cannot resume. The caller checks it.</summary>
    /// <param name="name">Its name, in the form of a hash.</param>
    /// <param name="maxBytes">Maximum size in bytes.</param>
    /// <exception cref="LamellaException">The coordinator refuses the file, or it is too long.</exception>
    public Task DownloadSignedAsync(string name, string path, long maxBytes, CancellationToken cancellation) => TryUntilDoneAsync(
        async calls =>
        {
            var pace = new BandwidthLimiter(GetMaxBytesPerSecond, time);
            await using var file = File.Create(path);
            await foreach (var piece in Request(calls, name, 0, cancellation))
            {
                file.Write(file.Length + piece.Length <= maxBytes ? piece.Span : throw TooLong(name, maxBytes));
                await pace.WaitAsync(piece.Length, cancellation);
            }
        },
        () => 0,
        cancellation);

    /// <summary>Uploads a file as a blob; resumes where the last attempt stopped.</summary>
    /// <param name="onSending">
    /// Receives, before each attempt, the byte at which the upload starts; the file's length if the coordinator already has all of it.
    /// </param>
    /// <param name="onChunkSent">Called before each piece; an exception from it ends the upload.</param>
    /// <exception cref="LamellaException">The coordinator refuses the blob.</exception>
    public async Task UploadAsync(string sha256, string path, Action<long> onSending, Action onChunkSent, CancellationToken cancellation)
    {
        using var file = File.OpenHandle(path);
        var (length, there) = (RandomAccess.GetLength(file), 0L);
        var pace = new BandwidthLimiter(GetMaxBytesPerSecond, time);
        await TryUntilDoneAsync(
            async calls =>
            {
                OnRequest?.Invoke(BodyRoutes.Uploads.Length + sha256.Length);
                var found = await calls.FindAsync(sha256, cancellation);
                there = found.IsWhole ? length : found.Length;
                if (there < 0 || there > length)
                    throw WireMapping.Malformed("the offset is outside the file");
                onSending(there);
                if (!found.IsWhole)
                    await calls.UploadAsync(sha256, there, length, ReadAsync(), cancellation);
            },
            () => there,
            cancellation);

        async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAsync()
        {
            using var buffer = MemoryPool<byte>.Shared.Rent(PieceBuffer.Bytes);
            for (int count; (count = RandomAccess.Read(file, buffer.Memory.Span[..PieceBuffer.Bytes], there)) > 0;)
            {
                onChunkSent();
                yield return buffer.Memory[..count];
                there += count;
                await pace.WaitAsync(count, cancellation);
            }
        }
    }

    public void Dispose() => channel.Dispose();

    private static LamellaException TooLong(string name, long maxBytes) =>
        new(ErrorCodes.BlobCorrupt, $"Blob {name} is longer than the {maxBytes} bytes that its study allows.",
            "The download was deleted. Ask the coordinator's administrator what was sent.");

    private static async Task HashAsync(FileStream file, IncrementalHash hash, CancellationToken cancellation)
    {
        if (file.Length == 0)
            return;
        using var piece = new PieceBuffer();
        while (await piece.FillAsync(file, cancellation) is { IsEmpty: false } bytes)
            hash.AppendData(bytes.Span);
    }

    /// <summary>Gets a blob from an offset on: from the site's stream if it came there, otherwise by a request.</summary>
    private IAsyncEnumerable<ReadOnlyMemory<byte>> Request(BlobRequests calls, string sha256, long offset, CancellationToken cancellation)
    {
        if (offset == 0 && Connection?.SmallFiles.Remove(sha256) is { } content)
            return new[] { content }.ToAsyncEnumerable();
        OnRequest?.Invoke(BodyRoutes.PathOf(BodyRoutes.Blobs, sha256, offset).Length);
        return calls.DownloadAsync(sha256, offset, cancellation);
    }

    /// <summary>Gets a connection with the current certificate; replaces it after a renewal.</summary>
    private BlobRequests Connect(bool isHttp2Only)
    {
        lock (gate)
        {
            if (identity.Certificate.Thumbprint is var now && now != dialledWith)
            {
                channel.Dispose();
                (channel, dialledWith) = (CoordinatorChannel.Of(identity, proxy), now);
            }

            // HTTP/1.1 is faster, because it has no flow control of its own.
            return new BlobRequests(channel.Http, isHttp2Only ? HttpVersion.Version20 : HttpVersion.Version11);
        }
    }

    /// <summary>Gets whether the TLS handshake failed or got no answer, as behind a firewall that admits only HTTP/2.</summary>
    private static bool IsHandshakeFault(RpcException fault) => fault.Status.DebugException
        is HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } or { InnerException: TimeoutException };

    /// <summary>Gets whether a connection ended during a write, which HTTP/2 reports in two ways; a failing disk reports neither.</summary>
    private static bool IsConnectionFault(Exception fault) =>
        fault is HttpRequestException or IOException { InnerException: IOException or SocketException or HttpProtocolException };

    /// <summary>Retries when the connection is lost; progress makes the next pause short.</summary>
    private async Task TryUntilDoneAsync(Func<BlobRequests, Task> attempt, Func<long> got, CancellationToken cancellation)
    {
        var backoff = new RetryBackoff();
        var (wasClosed, isHttp2Only) = (false, false);
        while (true)
        {
            var before = got();
            try
            {
                await attempt(Connect(isHttp2Only));
                return;
            }
            catch (RpcException fault) when (!cancellation.IsCancellationRequested)
            {
                var why = channel.Translate(fault);
                if (!CoordinatorChannel.IsTransient(why) && why.Code != ErrorCodes.ProgramFault)
                    throw why;
                isHttp2Only |= IsHandshakeFault(fault);
                if (got() > before)
                    backoff.Reset();
                await Task.Delay(backoff.GetNextDelay(), time, cancellation);
            }
            catch (RpcException)
            {
                throw new OperationCanceledException(cancellation);
            }
            catch (Exception fault) when (IsConnectionFault(fault) && !cancellation.IsCancellationRequested)
            {
                // A connection that closes during a write ends the write, not the call. Reconnect at once the first time.
                if (got() > before)
                    backoff.Reset();
                if (wasClosed)
                    await Task.Delay(backoff.GetNextDelay(), time, cancellation);
                wasClosed = true;
            }
            catch (Exception fault) when (IsConnectionFault(fault))
            {
                throw new OperationCanceledException(cancellation);
            }
        }
    }
}
