namespace Lamella.Learning;

/// <param name="features">Features [count x dimension], row-major.</param>
/// <param name="dimension">Features per row.</param>
internal sealed class MemoryBag(ReadOnlyMemory<float> features, int dimension) : IBagSource
{
    public int Count => features.Length / dimension;

    public int Dimension => dimension;

    public void Read(Span<float> destination) => features.Span.CopyTo(destination);
}
