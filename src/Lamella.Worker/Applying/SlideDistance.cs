namespace Lamella.Worker;

/// <summary>
/// Measures how far a patient's slides are from those of a study: the mean of the squared z-scores of their features (the standardised
/// Euclidean distance). By the definition of a variance, the study's own patients have an average distance of 1. The sums that scale the
/// model's inputs are all that this needs.
/// </summary>
/// <remarks>
/// One patient is marked above the 97.5th percentile of ordinary patients, whose scatter is estimated from the new ones. All are
/// marked if their median exceeds 1.2 by more than chance. With fewer than 10 patients, only a distance above 3.84 is marked. The
/// check notices less if many features are sparse.
/// </remarks>
internal sealed class SlideDistance
{
    /// <summary>A z-score counts up to this, so that one feature which hardly varied in the study cannot decide alone.</summary>
    private const double MaxScore = 6;

    private readonly BagInput input;
    private readonly ImmutableArray<TileStatistic>? pool;
    private readonly Standardiser scale;
    private readonly int[] columns;

    /// <param name="totals">The sums of a model whose bags are scaled by them.</param>
    /// <param name="hasNoise">Whether they are a passport's, with noise.</param>
    public SlideDistance(StudyProtocol protocol, ColumnSums totals, bool hasNoise)
    {
        input = protocol.Inputs.Bags!;
        var summed = input.AsSummed();
        var sizeColumns = protocol.Inputs.HasNoisySums ? 1 : 0;
        var sums = totals.Slice(^(summed.SummedWidth + sizeColumns)..);
        pool = summed.SummedPool;
        scale = Standardiser.FromSums([sums]);

        // The spread within a slide mostly tells how much tissue it has. A constant column has the divisor 1, and no z-score.
        var statistics = pool?.SelectMany(statistic => Enumerable.Repeat(statistic, BagInput.RowsOf(statistic))).ToList();
        columns = [.. Enumerable.Range(0, summed.SummedWidth)
            .Where(column => statistics?[column / input.Dimension] != TileStatistic.Spread && scale.Deviation[column] != 1)];
        var noise = hasNoise ? PublishedScale.GetBagNoise(protocol, sums) : 0;
        Reference = new DistanceReference(sums.Count.Max(), input.Dimension, columns.Length, noise)
        {
            HospitalNoiseShare = protocol.Inputs.HasNoisySums ? NoisySums.GetNoiseShare(sums) : 0,
        };
    }

    public DistanceReference Reference { get; }

    /// <summary>Adds the squared z-scores of some columns of a row to a total.</summary>
    public static double AddScores(double total, ReadOnlySpan<float> row, Standardiser scale, int[] columns)
    {
        foreach (var column in columns)
        {
            var score = (row[column] - scale.Mean[column]) / scale.Deviation[column];
            total += Math.Min(score * score, MaxScore * MaxScore);
        }

        return total;
    }

    public double Measure(PatientBag bag)
    {
        var rows = GetSummedRows(bag);
        var width = rows.Dimension;
        var total = 0.0;
        rows.ForEachBlock(block =>
        {
            for (var start = 0; start < block.Length; start += width)
                total = AddScores(total, block.Slice(start, width), scale, columns);
        });
        return total / rows.Count / columns.Length;
    }

    /// <summary>Gets the mean z-score of each column, which tells in what way a patient's slides differ.</summary>
    public double[] Locate(PatientBag bag)
    {
        var rows = GetSummedRows(bag);
        var scores = new double[columns.Length];
        rows.ForEachBlock(block =>
        {
            for (var start = 0; start < block.Length; start += rows.Dimension)
            {
                foreach (var (i, column) in columns.Index())
                    scores[i] += (block[start + column] - scale.Mean[column]) / scale.Deviation[column] / rows.Count;
            }
        });
        return scores;
    }

    /// <summary>Gets a patient's rows as the study summed them. A regression's own row is reused, since sorting tiles is slow.</summary>
    private IBagSource GetSummedRows(PatientBag bag)
    {
        if (pool is not { } statistics)
            return bag.Tiles;
        return input.SummedPool is { } own && own.SequenceEqual(statistics) ? bag.Pooled! : new PooledBag(bag.Tiles, statistics);
    }
}
