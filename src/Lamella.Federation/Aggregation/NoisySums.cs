namespace Lamella.Federation;

/// <summary>
/// Makes a hospital's sums for <see cref="Standardisation.Noisy"/>. Bounds and noise are measured in the hospital's own standard
/// deviations, so features may have any size and offset. For the same reason they give no differential privacy.
/// </summary>
/// <remarks>
/// Exact sums would identify every member. Bounds that all hospitals find together would take several rounds, and their answers
/// could not be stored for later studies.
/// These sums get no secret weights, because fresh weights in each study would average away.
/// </remarks>
internal static class NoisySums
{
    /// <summary>Fewer patients give no spread that could measure the noise. Their hospital adds nothing, and uses the total.</summary>
    public const int MinPatients = 5;

    /// <summary>The noise on a hospital's mean, in its standard deviations.</summary>
    public const double MeanNoise = 0.4;

    /// <summary>The noise on the logarithm of its standard deviation.</summary>
    public const double DeviationNoise = 0.25;

    /// <summary>The last column, where each patient adds the size of her hospital. It tells how much noise a total has.</summary>
    public const string SizeColumn = "hospital size";

    /// <summary>A value counts up to this many winsorised standard deviations from the winsorised mean.</summary>
    private const double Bound = 4;

    /// <summary>A column counts as sparse below this interquartile range, in deviations. A normal one has 1.35.</summary>
    private const double SparseRange = 0.5;

    /// <summary>
    /// The statistics that are summed. The scales of pooled rows and of single tiles both follow from them, so that no model needs sums of
    /// its own.
    /// </summary>
    public static readonly ImmutableArray<TileStatistic> Pool = [TileStatistic.Mean, TileStatistic.Spread, TileStatistic.Quartiles];

    /// <param name="rows">Each patient's statistics of <see cref="Pool"/> [patients][width].</param>
    public static ColumnSums Create(IReadOnlyList<ReadOnlyMemory<float>> rows, int width, DrawSource draws)
    {
        long patients = rows.Count < MinPatients ? 0 : rows.Count;
        var stream = draws.Open(0, Purposes.ScaleNoise);
        var sums = new double[width + 1];
        var squares = new double[width + 1];
        var columns = patients == 0 ? [] : DescribeColumns(rows, width);
        foreach (var (column, (mean, deviation, _)) in columns.Index())
        {
            var noisyMean = mean + (MeanNoise * deviation * stream.NextGaussian());

            // This log-normal factor has the mean 1. The noise on the means adds to the variance between hospitals, so it is deducted.
            var factor = Math.Exp(2 * DeviationNoise * (stream.NextGaussian() - DeviationNoise));
            var noisyVariance = deviation * deviation * factor * (1 - (MeanNoise * MeanNoise));
            sums[column] = patients * noisyMean;
            squares[column] = patients * (noisyVariance + (noisyMean * noisyMean));
        }

        sums[width] = patients * patients;
        return new ColumnSums([.. Enumerable.Repeat(patients, width + 1)], [.. sums], [.. squares]);
    }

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

    /// <summary>Gets the variance of the noise in a total, over that at one hospital: the sum of the hospitals' squared shares.</summary>
    public static double GetNoiseShare(ColumnSums totals) => totals.Sum[^1] / Math.Pow(Math.Max(1, totals.Count[^1]), 2);

    /// <summary>
    /// Describes each column. A sparse one is the same for nearly everybody. The bounds remove its exceptions, whose scaled values would
    /// then be huge. So a sparse mean borrows the median deviation of all means, and another statistic that of its feature's mean.
    /// </summary>
    private static Column[] DescribeColumns(IReadOnlyList<ReadOnlyMemory<float>> rows, int width)
    {
        var features = width / Pool.Sum(BagInput.RowsOf);
        Column[] columns = [.. Enumerable.Range(0, width).Select(c => DescribeBounded([.. rows.Select(row => (double)row.Span[c])]))];
        var varying = columns.Take(features).Select(column => column.Deviation).Where(deviation => deviation > 0).Order().ToList();
        var median = varying.ElementAtOrDefault(varying.Count / 2);
        for (var c = 0; c < width; c++)
        {
            var borrowed = c < features ? median : columns[c % features].Deviation;
            columns[c] = columns[c] with { Deviation = Math.Max(columns[c].Deviation, columns[c].Sparsity * borrowed) };
        }

        return columns;
    }

    /// <summary>Describes values after clipping them. The lowest and the highest value have no part in setting the bounds.</summary>
    private static Column DescribeBounded(double[] values)
    {
        Array.Sort(values);
        var (centre, spread) = DescribeClipped(values, values[1], values[^2]);
        var (mean, deviation) = DescribeClipped(values, centre - (Bound * spread), centre + (Bound * spread));
        var quarter = values.Length / 4;
        var range = values[^(quarter + 1)] - values[quarter];
        var sparsity = range == 0 ? 1 : Math.Max(0, 1 - (range / spread / SparseRange));
        return new Column(mean, deviation, sparsity);
    }

    private static (double Mean, double Deviation) DescribeClipped(double[] values, double low, double high)
    {
        var sum = 0.0;
        foreach (var value in values)
            sum += Math.Clamp(value, low, high);
        var mean = sum / values.Length;

        var squares = 0.0;
        foreach (var value in values)
        {
            var distance = Math.Clamp(value, low, high) - mean;
            squares += distance * distance;
        }

        return (mean, Math.Sqrt(squares / values.Length));
    }

    /// <param name="Sparsity">From 0 to 1, where the middle half of the patients have the same value.</param>
    private readonly record struct Column(double Mean, double Deviation, double Sparsity);
}
