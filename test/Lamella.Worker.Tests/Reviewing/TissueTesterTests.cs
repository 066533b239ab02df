namespace Lamella.Worker.Tests;

/// <summary>
/// Patients of three kinds of tissue that look different, half of them with tumour. The first three features tell the kind, the others
/// nothing.
/// </summary>
public sealed class TissueTesterTests
{
    private const int Tumour = 0, Stroma = 1, Fat = 2, Width = 8, Tiles = 60, Patients = 60;

    private RandomStream draw = new(1, "", "test", 0);

    [Fact]
    public void A_model_that_reads_one_kind_of_tissue_needs_that_kind_and_no_other()
    {
        var tested = Test(Draw(hasTumour: patient => patient % 2 == 0), tiles => MeanOf(tiles, Tumour));
        Assert.Equal([Tumour, Stroma, Fat], tested.Select(t => t.Category));
        Assert.All(tested, t => Assert.True(t.Found > 0.9 && t.Mistaken < 0.1));
        foreach (var share in Enumerable.Range(0, TissueNeed.Shares.Length))
        {
            Assert.True(IntervalOf(tested[Tumour], isHigh: true, share).Low > 0);
            Assert.All(new[] { Stroma, Fat }, kind => Assert.False(IntervalOf(tested[kind], isHigh: true, share).Low > 0));
            Assert.All(new[] { Stroma, Fat }, kind => Assert.False(IntervalOf(tested[kind], isHigh: false, share).Low > 0));
        }
    }

    [Fact]
    public void Random_weights_need_no_kind_systematically()
    {
        // Every patient has the same shares of tissue, so that no answer rests on one. Each model has patients of its own.
        var gains = new List<double>[] { [], [], [] };
        for (var model = 0; model < 40; model++)
        {
            double[] weights = [.. Enumerable.Range(0, Width).Select(_ => draw.NextGaussian())];
            double Score(ReadOnlyMemory<float> tiles) => weights.Select((weight, feature) => weight * MeanOf(tiles, feature)).Sum();
            foreach (var tissue in Test(Draw(hasTumour: _ => true), Score))
                gains[tissue.Category].Add(tissue.Patients.Average(p => p.Changes[^1]));
        }

        Assert.All(gains, gain => Assert.InRange(0, MeanInterval.Of(gain)!.Low!.Value, MeanInterval.Of(gain)!.High!.Value));
    }

    [Fact]
    public void Random_answers_pass_for_recognised_tissue_in_at_most_2_5_percent()
    {
        const int Readings = 500;
        var recognised = Enumerable.Range(0, Readings)
            .Sum(_ => new TissueRecogniser(Name().Select(t => t with { Category = draw.NextInt(3) })).FindRecognised().Length);
        Assert.InRange(recognised / (3.0 * Readings), 0.005, 0.025);
    }

    private ImmutableArray<TestedTissue> Test(IReadOnlyList<IBagSource> patients, Func<ReadOnlyMemory<float>, double> score) =>
        new TissueTester(new TissueRecogniser(Name()), (_, tiles) => score(tiles), seed: 1)
            .Run([.. patients.Select((tiles, i) => ($"{i}", tiles))], _ => { }, CancellationToken.None);

    /// <summary>Names three tiles of each kind in ten patients.</summary>
    private NamedTile[] Name() =>
        [.. Enumerable.Range(0, 90).Select(i => new NamedTile(i / 9, i % 3, Paint(i % 3)))];

    private List<IBagSource> Draw(Func<int, bool> hasTumour) =>
        [.. Enumerable.Range(0, Patients).Select(patient => new MemoryBag(Enumerable.Range(0, Tiles)
            .SelectMany(tile => Paint(hasTumour(patient) ? tile % 3 : 1 + (tile % 2))).ToArray(), Width))];

    private float[] Paint(int kind) => [.. Enumerable.Range(0, Width).Select(f => (f == kind ? 4f : 0) + (float)draw.NextGaussian())];

    private static double MeanOf(ReadOnlyMemory<float> tiles, int feature)
    {
        var sum = 0.0;
        for (var at = feature; at < tiles.Length; at += Width)
            sum += tiles.Span[at];
        return sum * Width / tiles.Length;
    }

    private static MeanInterval IntervalOf(TestedTissue tissue, bool isHigh, int share) =>
        MeanInterval.Of([.. tissue.Patients.Where(p => p.IsHigh == isHigh).Select(p => p.Changes[share])])!;
}
