using System.Buffers;
using Microsoft.AspNetCore.Connections;

namespace Lamella.Transport;

/// <summary>Gives the server blocks of 64 KB. With its own of 4 KB, a large file costs a system call for each.</summary>
internal sealed class LargeBlockPool : MemoryPool<byte>, IMemoryPoolFactory<byte>
{
    public const int BlockBytes = 64 << 10;

    public override int MaxBufferSize => BlockBytes;

    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => this;

    public override IMemoryOwner<byte> Rent(int minBufferSize = -1) => Shared.Rent(BlockBytes);

    protected override void Dispose(bool disposing)
    {
    }
}
