using System.Buffers;

namespace Lamella.Pathology;

/// <summary>Borrows uninitialised memory for a whole bag. The pool keeps one array of each size for each core.</summary>
/// <param name="length">Number of values.</param>
public readonly struct Scratch<T>(int length) : IDisposable
{
    private static readonly ArrayPool<T> Pool = ArrayPool<T>.Create(1 << 25, Environment.ProcessorCount);

    private readonly T[] array = Pool.Rent(length);

    /// <summary>Gets the memory; valid until this is disposed.</summary>
    public Span<T> Span => array.AsSpan(0, length);

    public void Dispose() => Pool.Return(array);
}
