namespace Lamella.Evidence;

/// <summary>Prepares a patient's data inside the graph as a site does before training: pooled, then scaled in double precision.</summary>
internal static class OnnxInputs
{
    /// <summary>Adds the input with clinical columns. A missing number (NaN) becomes the mean.</summary>
    /// <param name="scale">The scale of each column; null: not scaled.</param>
    public static OnnxValue AddCovariates(OnnxGraph graph, int columns, Standardiser? scale)
    {
        var measured = graph.AddInput(OnnxModel.Covariates, 1, columns);
        return measured.Apply("IsNaN").Apply("Where", measured.Constant(0f), scale is null ? measured : Scale(measured, scale));
    }

    /// <summary>Prepares the tiles for a head.</summary>
    /// <param name="isVector">Whether the head takes one row.</param>
    public static OnnxValue PrepareTiles(OnnxValue tiles, BagInput bags, bool isVector, Standardiser? scale)
    {
        if (bags.ModelPool is { } pool)
            tiles = tiles.Graph.Apply("Concat", [.. pool.Select(statistic => Pool(tiles, statistic, bags, scale))], ("axis", 1L));
        if (scale is not null)
            tiles = Scale(tiles, bags.AddShares(scale));
        return isVector && bags.Pool is null ? tiles.To<double>().Mean().To<float>() : tiles;
    }

    private static OnnxValue Scale(OnnxValue rows, Standardiser scale)
    {
        OnnxValue Row(ImmutableArray<double> values) => rows.Graph.AddTensor([1, values.Length], values.AsSpan());
        return ((rows.To<double>() - Row(scale.Mean)) / Row(scale.Deviation)).To<float>();
    }

    private static OnnxValue Pool(OnnxValue tiles, TileStatistic statistic, BagInput bags, Standardiser? scale)
    {
        switch (statistic)
        {
            case TileStatistic.Mean:
                return tiles.To<double>().Mean().To<float>();
            case TileStatistic.Spread:
                var distance = tiles.To<double>() - tiles.To<double>().Mean();
                return (distance * distance).Mean().Apply("Sqrt").To<float>();
            case TileStatistic.Quartiles:
                return Quartiles(tiles);
            case TileStatistic.Share:
                var cuts = tiles.Graph.AddTensor([1, bags.Dimension], bags.GetShareCuts(scale!).AsSpan());
                return tiles.To<double>().Apply("Greater", cuts).To<float>().Mean();
            default:
                return tiles.Max();
        }
    }

    /// <summary>Interpolates linearly (type 7 of Hyndman and Fan 1996).</summary>
    private static OnnxValue Quartiles(OnnxValue tiles)
    {
        var count = tiles.CountRows();
        var sorted = tiles.Sort(count, largest: false);
        var place = tiles.Graph.AddTensor([3, 1], [0.25, 0.5, 0.75]) * (count - 1).To<double>();
        var below = place.To<long>();
        var above = (below + 1).Apply("Min", count - 1);
        var (low, high) = (sorted.Apply("GatherND", below).To<double>(), sorted.Apply("GatherND", above).To<double>());
        return (low + ((place - below.To<double>()) * (high - low))).To<float>().Reshape(1, -1);
    }
}
