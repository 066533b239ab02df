namespace Lamella.Federation;

/// <summary>
/// The one set of sums over a hospital's slides: of each patient's mean, spread and quartiles of every feature. The scales of pooled rows
/// and of single tiles both follow from it, so that no model needs sums of its own.
/// </summary>
internal static class ReusableSums
{
    /// <summary>The statistics that are summed.</summary>
    public static readonly ImmutableArray<TileStatistic> Pool = [TileStatistic.Mean, TileStatistic.Spread, TileStatistic.Quartiles];

    /// <summary>Gets the sums of the columns that a model receives.</summary>
    public static ColumnSums Select(ColumnSums totals, BagInput input)
    {
        if (input.SummedPool is { } pool)
            return pool.Select(Of).Aggregate((first, next) => first.Append(next));

        // The mean square of a patient's tiles is their squared mean plus their squared spread.
        var (mean, spread) = (Of(TileStatistic.Mean), Of(TileStatistic.Spread));
        return mean with { SumOfSquares = [.. mean.SumOfSquares.Zip(spread.SumOfSquares, (m, s) => m + s)] };

        ColumnSums Of(TileStatistic statistic)
        {
            var first = input.Dimension * Pool.TakeWhile(s => s != statistic).Sum(BagInput.RowsOf);
            return totals.Slice(first..(first + (input.Dimension * BagInput.RowsOf(statistic))));
        }
    }
}
