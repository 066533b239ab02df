using System.Runtime.CompilerServices;

namespace Lamella.Learning;

/// <summary>Draws the tiles of a patient that a training step sees. The draws depend only on the step and the patients before.</summary>
/// <param name="key">Key of the stream, purpose <see cref="Purposes.StepTiles"/>.</param>
/// <param name="max">Maximum number of tiles.</param>
internal sealed class TileDraws(DrawKey key, int max)
{
    private RandomStream stream;

    /// <summary>Starts the draws of a step.</summary>
    public void Begin(long step) => stream = key.Open((ulong)step);

    /// <summary>Gets how many tiles are drawn from a bag.</summary>
    public int CountDrawn(IBagSource bag) => Math.Min(bag.Count, max);

    /// <summary>Copies some tiles of a bag, in their order; all if there are no more than the maximum.</summary>
    public void Copy(ReadOnlySpan<float> bag, int dimension, Span<float> destination)
    {
        var count = bag.Length / dimension;
        if (count <= max)
        {
            bag.CopyTo(destination);
            return;
        }

        foreach (var tile in Choose(count))
        {
            bag.Slice(tile * dimension, dimension).CopyTo(destination);
            destination = destination[dimension..];
        }
    }

    /// <summary>Returns true if a step needs only some tiles of a bag, and these can be read without the others.</summary>
    public bool CanRead(IBagSource bag) => bag.Count > max && bag.CanSeek;

    /// <summary>Reads the tiles that <see cref="Copy"/> would select.</summary>
    public void Read(IBagSource bag, Span<float> destination) => bag.ReadRows(Choose(bag.Count), destination);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int[] Choose(int count)
    {
        using var memory = new Scratch<int>(count);
        var tiles = memory.Span;
        for (var i = 0; i < tiles.Length; i++)
            tiles[i] = i;
        for (var i = 0; i < max; i++)
        {
            var j = i + stream.NextInt(count - i);
            (tiles[i], tiles[j]) = (tiles[j], tiles[i]);
        }

        // Marking the drawn tiles and finding the marks is faster than sorting.
        var isDrawn = new bool[count];
        foreach (var tile in tiles[..max])
            isDrawn[tile] = true;
        var ascending = new int[max];
        var next = 0;
        foreach (ref var tile in ascending.AsSpan())
        {
            tile = Array.IndexOf(isDrawn, true, next);
            next = tile + 1;
        }

        return ascending;
    }
}
