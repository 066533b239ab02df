namespace Lamella.Federation;

/// <summary>Mean and divisor of each numeric column.</summary>
/// <param name="Mean">Subtracted from a value.</param>
/// <param name="Deviation">Divides the result; never 0.</param>
internal sealed record Standardiser(ImmutableArray<double> Mean, ImmutableArray<double> Deviation)
{
    /// <summary>Variances below this share of the mean square are due to rounding.</summary>
    private const double RoundingShare = 1e-12;

    /// <summary>Creates a standardiser that changes nothing.</summary>
    public static Standardiser Identity(int columns) => new([.. Enumerable.Repeat(0.0, columns)], [.. Enumerable.Repeat(1.0, columns)]);

    /// <summary>
    /// Calculates mean and population standard deviation from <paramref name="sums"/>: mean = S/n, variance = Q/n - mean^2. Constant
    /// columns get the
    /// divisor 1. Pass the sums in site-id order, because the order affects rounding.
    /// </summary>
    public static Standardiser FromSums(IEnumerable<ColumnSums> sums)
    {
        var all = sums.ToList();
        var columns = all.Count == 0 ? 0 : all[0].Count.Length;
        var (mean, deviation) = (ImmutableArray.CreateBuilder<double>(columns), ImmutableArray.CreateBuilder<double>(columns));
        for (var c = 0; c < columns; c++)
        {
            long n = 0;
            double sum = 0, squares = 0;
            foreach (var site in all)
                (n, sum, squares) = (checked(n + site.Count[c]), sum + site.Sum[c], squares + site.SumOfSquares[c]);
            var centre = n > 0 ? sum / n : 0;
            var variance = n > 0 ? (squares / n) - (centre * centre) : 0;
            mean.Add(centre);
            deviation.Add(variance > RoundingShare * (squares / Math.Max(n, 1)) ? Math.Sqrt(variance) : 1);
        }

        return new Standardiser(mean.ToImmutable(), deviation.ToImmutable());
    }
}
