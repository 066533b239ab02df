namespace Lamella.Worker;

/// <summary>One row that describes all tiles of a patient. It is kept in memory, so the tiles are read once.</summary>
/// <param name="pool">The statistics of each feature over the tiles.</param>
/// <param name="cut">The value of each feature above which tiles are counted; only for <see cref="TileStatistic.Share"/>.</param>
internal sealed class PooledBag(IBagSource tiles, ImmutableArray<TileStatistic> pool, double[]? cut = null) : IBagSource
{
    /// <summary>The shares of tiles below each quartile.</summary>
    internal static readonly double[] Quartiles = [0.25, 0.5, 0.75];

    private float[]? pooled;
    private object? pooling;

    /// <summary>The same row without its shares, which rows with other cuts also use; null if this row sorts the tiles itself.</summary>
    private PooledBag? withoutShares;

    public int Count => 1;

    /// <summary>Gets the tiles.</summary>
    public IBagSource Tiles => tiles;

    public int Dimension => tiles.Dimension * pool.Sum(BagInput.RowsOf);

    public void Read(Span<float> destination) => GetRow().Span.CopyTo(destination);

    /// <summary>Gets the row; the first call computes it.</summary>
    public ReadOnlyMemory<float> GetRow() => LazyInitializer.EnsureInitialized(ref pooled, ref pooling, Pool);

    /// <summary>Appends the share of tiles above a cut to this row, without sorting the tiles again.</summary>
    public PooledBag WithShares(double[] cuts) => new(tiles, pool.Add(TileStatistic.Share), cuts) { withoutShares = this };

    /// <summary>Describes other tiles by the same statistics.</summary>
    public PooledBag Of(IBagSource others) => new(others, pool, cut);

    /// <summary>Describes the patient without each tile, one after the other, some at a time.</summary>
    public IEnumerable<float[][]> WithoutEach(int atOnce)
    {
        var rows = new float[tiles.Count * tiles.Dimension];
        tiles.Read(rows);
        var columns = new ShrunkColumn[tiles.Dimension];
        Sort(rows, (sorted, start, lanes) =>
        {
            for (var lane = 0; lane < lanes; lane++)
                columns[start + lane] = new ShrunkColumn(sorted.GetColumn(lane), cut?[start + lane] ?? 0);
        });
        for (var first = 0; first < tiles.Count; first += atOnce)
        {
            var described = new float[Math.Min(atOnce, tiles.Count - first)][];
            var before = first;
            Parallel.For(0, described.Length, i =>
                described[i] = Without(rows.AsSpan((before + i) * columns.Length, columns.Length), columns));
            yield return described;
        }
    }

    private float[] Without(ReadOnlySpan<float> tile, ShrunkColumn[] columns)
    {
        var row = new float[Dimension];
        for (var c = 0; c < columns.Length; c++)
            columns[c].DescribeWithout(tile[c], pool, row.AsSpan(c), columns.Length);
        return row;
    }

    /// <summary>Visits groups of sorted features, each with the number of its first feature and its size.</summary>
    private void Sort(ReadOnlySpan<float> rows, Action<SortedColumns, int, int> visit)
    {
        using var sorted = new SortedColumns(tiles.Count);
        for (var first = 0; first < tiles.Dimension;)
        {
            var lanes = sorted.Load(rows, tiles.Dimension, first);
            visit(sorted, first, lanes);
            first += lanes;
        }
    }

    private float[] Pool()
    {
        var row = new float[Dimension];
        if (withoutShares is null)
            Describe(row);
        else
            withoutShares.Read(row);
        if (pool.IndexOf(TileStatistic.Share) is >= 0 and var place)
            ComputeShares().CopyTo(row, tiles.Dimension * pool.Take(place).Sum(BagInput.RowsOf));
        return row;
    }

    private void Describe(float[] row)
    {
        using var rows = new Scratch<float>(tiles.Count * tiles.Dimension);
        tiles.Read(rows.Span);
        Sort(rows.Span, (sorted, first, lanes) =>
        {
            foreach (var (place, values) in pool.SelectMany(sorted.Describe).Index())
            {
                for (var lane = 0; lane < lanes; lane++)
                    row[(place * tiles.Dimension) + first + lane] = values[lane];
            }
        });
    }

    private float[] ComputeShares()
    {
        // A float is above a cut exactly if it is above that cut rounded down to a float.
        var cuts = Array.ConvertAll(cut ?? new double[tiles.Dimension], x => (float)x > x ? MathF.BitDecrement((float)x) : (float)x);
        var counts = new int[tiles.Dimension];
        tiles.ForEachBlock(block => ColumnArithmetic.CountAbove(block, cuts, counts));
        return Array.ConvertAll(counts, count => (float)count / tiles.Count);
    }
}
