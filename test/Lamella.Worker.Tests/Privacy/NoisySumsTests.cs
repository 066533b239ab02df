namespace Lamella.Worker.Tests;

public sealed class NoisySumsTests
{
    private const int Width = 400;

    [Theory]
    [InlineData(1, 0)]
    [InlineData(1e-9, 3e-8)]
    [InlineData(1e9, -1e10)]
    [InlineData(0.1, 1000)]
    public void Masked_sums_find_the_scale_of_any_features_with_the_stated_noise(double size, double offset)
    {
        int[] hospitals = [1, 3, 100, 200];
        var parts = hospitals.Select(patients => NoisySums.Create(Draw(patients, size, offset), Width, $"{patients}"));
        var words = parts.Select(sums => WideColumns.Encode(sums).Select(FixedPoint.Encode))
            .Aggregate((first, next) => first.Zip(next, (a, b) => unchecked(a + b)));
        var totals = WideColumns.Decode([.. words.Select(FixedPoint.Decode)]);
        var scale = Standardiser.FromSums([totals.Slice(..Width)]);

        // The shares are 1/3 and 2/3, so a mean has the error sqrt(0.16 * 5/9 + 1/300) = 0.30.
        Assert.Equal(5.0 / 9, NoisySums.GetNoiseShare(totals), 1e-9);
        Assert.Equal(0.30, Math.Sqrt(scale.Mean.Average(mean => Math.Pow((mean - offset) / size, 2))), 0.04);
        Assert.All(scale.Deviation, deviation => Assert.InRange(deviation / size, 0.4, 2));

        // New patients of the same kind are as far from this scale as the warning about unlike slides expects.
        var distances = scale.Mean.Zip(scale.Deviation, (mean, deviation) => Math.Pow(double.Hypot(size, mean - offset) / deviation, 2));
        var reference = new DistanceReference(300, Width, Width, Noise: 0) { HospitalNoiseShare = NoisySums.GetNoiseShare(totals) };
        Assert.Equal(reference.Expect(1), distances.Average(), 0.1);
    }

    [Fact]
    public void An_extreme_patient_counts_only_up_to_the_bound()
    {
        Assert.Equal(SumWith(50).SumOfSquares.ToArray(), SumWith(1e30f).SumOfSquares);
        Assert.Equal(SumWith(-50).Sum.ToArray(), SumWith(-1e30f).Sum);

        static ColumnSums SumWith(float value) => NoisySums.Create([.. Draw(4), Enumerable.Repeat(value, Width).ToArray()], Width, "a");
    }

    [Fact]
    public void A_tiny_hospital_sends_zeros()
    {
        var sums = NoisySums.Create(Draw(NoisySums.MinPatients - 1), Width, "a");
        Assert.All(WideColumns.Encode(sums), value => Assert.Equal(0, value));
    }

    [Fact]
    public void A_sparse_feature_borrows_a_scale_and_a_small_one_keeps_its_own()
    {
        var rows = Draw(40, size: 100).ConvertAll(row => row.ToArray());
        foreach (var row in rows)
        {
            row[0] = 0;
            row[1] /= 1e6f;
        }

        rows[0][0] = 300;
        rows[1][0] = 0.001f;
        var scale = Standardiser.FromSums([NoisySums.Create([.. rows], Width, "a")]);
        Assert.InRange(scale.Deviation[0], 40, 200);
        Assert.InRange(scale.Deviation[1], 4e-5, 2e-4);
    }

    private static List<ReadOnlyMemory<float>> Draw(int patients, double size = 1, double offset = 0)
    {
        var random = new RandomStream((ulong)patients, "rows", Purposes.Synthetic, 0);
        return [.. Enumerable.Range(0, patients * Width).Select(_ => (float)(offset + (size * random.NextGaussian()))).Chunk(Width)];
    }
}
