namespace Lamella.Worker;

/// <summary>Reads bags in blocks of rows that fit into the processor's cache.</summary>
internal static class BagBlocks
{
    private const int BlockValues = 1 << 16;

    /// <summary>Visits all rows in their order. A bag that cannot seek is read at once.</summary>
    public static void ForEachBlock(this IBagSource bag, Action<ReadOnlySpan<float>> visit)
    {
        var blockRows = Math.Clamp(BlockValues / bag.Dimension, 1, bag.Count);
        var blockLength = blockRows * bag.Dimension;
        var readRows = bag.CanSeek ? blockRows : bag.Count;
        using var buffer = new Scratch<float>(readRows * bag.Dimension);
        foreach (var rows in Enumerable.Range(0, bag.Count).Chunk(readRows))
        {
            var values = buffer.Span[..(rows.Length * bag.Dimension)];
            if (rows.Length == bag.Count)
                bag.Read(values);
            else
                bag.ReadRows(rows, values);
            for (var at = 0; at < values.Length; at += blockLength)
                visit(values.Slice(at, Math.Min(blockLength, values.Length - at)));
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
