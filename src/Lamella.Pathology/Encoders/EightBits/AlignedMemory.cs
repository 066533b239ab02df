using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Hands out zeroed floats that begin at a cache line, and frees them together.</summary>
internal sealed unsafe class AlignedMemory : IDisposable
{
    private const int CacheLine = 64;

    private readonly List<nint> blocks = [];

    /// <summary>Gets the next multiple of a number.</summary>
    public static int RoundUp(int count, int unit) => (count + unit - 1) / unit * unit;

    public float* Allocate(int count)
    {
        var bytes = (nuint)count * sizeof(float);
        var block = NativeMemory.AlignedAlloc(bytes, CacheLine);
        NativeMemory.Clear(block, bytes);
        blocks.Add((nint)block);
        return (float*)block;
    }

    /// <summary>Copies values to the start of a larger block.</summary>
    public float* Copy(ReadOnlySpan<float> values, int count)
    {
        var block = Allocate(count);
        values.CopyTo(new Span<float>(block, count));
        return block;
    }

    public void Dispose()
    {
        foreach (var block in blocks)
            NativeMemory.AlignedFree((void*)block);
        blocks.Clear();
    }
}
