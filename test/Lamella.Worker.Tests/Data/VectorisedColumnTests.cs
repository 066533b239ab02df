namespace Lamella.Worker.Tests;

/// <summary>Models depend on every bit of these results, so they are compared with plain loops without a tolerance.</summary>
public class VectorisedColumnTests
{
    private const int Width = 19;

    [Fact]
    public void Pooled_rows_equal_those_of_columns_sorted_one_by_one()
    {
        foreach (var count in Enumerable.Range(1, 34).Concat([511, 512, 513, 1300, 2049]))
        {
            var rows = Draw(count);
            double[] cuts = [.. rows[..Width].Select((x, c) => x + (((c % 3) - 1) * 1e-12))];
            var row = new PooledBag(new MemoryBag(rows, Width),
                [TileStatistic.Mean, TileStatistic.Spread, TileStatistic.Quartiles, TileStatistic.Max]).WithShares(cuts).GetRow().ToArray();
            for (var c = 0; c < Width; c++)
            {
                float[] sorted = [.. Column(rows, c).Order()];
                var mean = sorted.Average(x => (double)x);
                var quartiles = PooledBag.Quartiles.Select(share => share * (count - 1))
                    .Select(at => (float)(sorted[(int)at] + (at % 1 * (sorted[(int)Math.Ceiling(at)] - sorted[(int)at]))));
                Assert.Equal([(float)mean, (float)Math.Sqrt(sorted.Average(x => (x - mean) * (x - mean))), .. quartiles, sorted[^1],
                    (float)sorted.Count(x => x > cuts[c]) / count], Column(row, c));
            }
        }
    }

    [Fact]
    public void Sums_and_scaled_rows_equal_those_of_plain_loops()
    {
        var (rows, sum, squares) = (Draw(7), new double[Width], new double[Width]);
        ColumnArithmetic.AddMoments(rows, 7, sum, squares);
        Assert.Equal(Enumerable.Range(0, Width).Select(c => Column(rows, c).Sum(x => x / 7.0)), sum);
        Assert.Equal(Enumerable.Range(0, Width).Select(c => Column(rows, c).Sum(x => (double)x * x / 7)), squares);

        var read = new float[2 * Width];
        ((IBagSource)new PatientBag(new MemoryBag(rows, Width), new Standardiser([.. sum], [.. squares]))).ReadRows([5, 6], read);
        Assert.Equal(rows[(5 * Width)..].Select((x, i) => (float)((x - sum[i % Width]) / squares[i % Width])), read);
    }

    [Fact]
    public void Quotients_have_the_bits_of_a_division_for_every_number_of_tiles()
    {
        for (var count = 1; count <= 20_000; count++)
        {
            var random = new RandomStream(key: 1, (ulong)count);
            var row = Array.ConvertAll(new float[Width], _ => (float)Math.ScaleB(random.NextGaussian(), random.NextInt(200) - 100));
            var sum = new double[Width];
            var squares = new double[Width];

            ColumnArithmetic.AddMoments(row, count, sum, squares);

            Assert.True(row.Select(x => (double)x / count).SequenceEqual(sum));
            Assert.True(row.Select(x => (double)x * x / count).SequenceEqual(squares));
        }
    }

    private static IEnumerable<float> Column(float[] rows, int column) => rows.Where((_, i) => i % Width == column);

    private static float[] Draw(int count)
    {
        var random = new RandomStream(1, "tiles", "columns", (ulong)count);
        return [.. Enumerable.Range(0, count * Width).Select(i => i % Width == 2 ? random.NextInt(3) : (float)random.NextGaussian())];
    }
}
