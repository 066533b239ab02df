using System.Buffers;
using System.Runtime.ExceptionServices;

namespace Lamella.Transport;

/// <summary>Reads a stream in pieces of equal size, because TLS delivers 16 KB at a time and small writes to a file are slow.</summary>
internal sealed class PieceBuffer : IDisposable
{
    /// <summary>Bytes per piece: large enough to be efficient, small enough to share a slow connection.</summary>
    public const int Bytes = 256 << 10;

    private readonly IMemoryOwner<byte> buffer = MemoryPool<byte>.Shared.Rent(Bytes);
    private ExceptionDispatchInfo? failure;

    /// <summary>
    /// Reads the next piece; it is empty at the end. If the stream fails, the bytes before the failure are the last piece, and the next
    /// call throws.
    /// </summary>
    public async ValueTask<ReadOnlyMemory<byte>> FillAsync(Stream source, CancellationToken cancellation)
    {
        failure?.Throw();
        var filled = 0;
        try
        {
            for (int count; filled < Bytes && (count = await source.ReadAsync(buffer.Memory[filled..Bytes], cancellation)) > 0;)
                filled += count;
        }
        catch (Exception fault) when (filled > 0)
        {
            failure = ExceptionDispatchInfo.Capture(fault);
        }

        return buffer.Memory[..filled];
    }

    public void Dispose() => buffer.Dispose();
}
