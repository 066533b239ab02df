namespace Lamella.Worker;

/// <summary>Reads bags in blocks of rows that fit into the processor's cache.</summary>
internal static class BagBlocks
{
    private const int BlockValues = 1 << 16;

    /// <summary>Visits all rows in their order. A bag that cannot seek is one block.</summary>
    public static void ForEachBlock(this IBagSource bag, Action<ReadOnlySpan<float>> visit)
    {
        var blockRows = bag.CanSeek ? Math.Clamp(BlockValues / bag.Dimension, 1, bag.Count) : bag.Count;
        using var buffer = new Scratch<float>(blockRows * bag.Dimension);
        foreach (var rows in Enumerable.Range(0, bag.Count).Chunk(blockRows))
        {
            var block = buffer.Span[..(rows.Length * bag.Dimension)];
            if (rows.Length == bag.Count)
                bag.Read(block);
            else
                bag.ReadRows(rows, block);
            visit(block);
        }
    }

    /// <summary>Computes the mean of each column.</summary>
    /// <param name="visit">Also receives each block.</param>
    public static double[] ComputeMean(this IBagSource bag, Action<ReadOnlySpan<float>>? visit = null)
    {
        var sum = new double[bag.Dimension];
        bag.ForEachBlock(block =>
        {
            ColumnArithmetic.Add(block, sum);
            visit?.Invoke(block);
        });
        return Array.ConvertAll(sum, total => total / bag.Count);
    }
}
