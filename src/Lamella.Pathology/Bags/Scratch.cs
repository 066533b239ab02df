using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Borrows uninitialised memory for a whole bag. The pool keeps one array of each size for each core.</summary>
internal readonly struct Scratch<T> : IDisposable
{
    /// <summary>More memory than this is freed at once. In the pool, a few large slides would keep hundreds of megabytes.</summary>
    private const int MaxPooledBytes = 16 << 20;

    private static readonly ArrayPool<T> Pool = ArrayPool<T>.Create(MaxPooledBytes, Environment.ProcessorCount);

    private readonly int length;
    private readonly T[]? array;
    private readonly NativeBlock? block;

    /// <param name="length">Number of values.</param>
    public Scratch(int length)
    {
        this.length = length;
        var bytes = (long)length * Unsafe.SizeOf<T>();
        if (bytes <= MaxPooledBytes || RuntimeHelpers.IsReferenceOrContainsReferences<T>())
            array = Pool.Rent(length);
        else
            block = new NativeBlock(bytes);
    }

    /// <summary>Gets the memory; valid until this is disposed.</summary>
    public Span<T> Span => block is null ? array.AsSpan(0, length) : block.AsSpan(length);

    public void Dispose()
    {
        block?.Free();
        if (array is not null)
            Pool.Return(array);
    }

    /// <summary>Copies of the struct share this object, so that its memory is freed only once.</summary>
    private sealed unsafe class NativeBlock(long bytes)
    {
        private void* start = NativeMemory.Alloc((nuint)bytes);

        public Span<T> AsSpan(int count)
        {
            ObjectDisposedException.ThrowIf(start is null, this);
            return new Span<T>(start, count);
        }

        public void Free()
        {
            NativeMemory.Free(start);
            start = null;
        }
    }
}
