namespace Lamella.Worker.Tests;

public sealed class TileDrawTests
{
    private const int Tiles = 48;

    [Theory]
    [InlineData(10)]
    [InlineData(37)]
    [InlineData(300)]
    public void A_review_has_its_stated_tiles_from_both_ends_whatever_the_hospitals_size(int patients)
    {
        // The model is the mean of one feature, which rises with the patient's number and with the tile's.
        var task = new BinaryTask("y", "1");
        var training = new TrainingSpec { Rounds = 1, Batch = 1, Optimiser = new OptimiserSpec { LearningRate = 1 } };
        var inputs = new InputSpec { Bags = new BagInput { Dimension = 1, Pool = [TileStatistic.Mean] } };
        var shape = ModelShape.Create(HeadPresets.Create("linear"), inputs, task, 0);
        using var trainer = new LocalTrainer(shape, task, training);
        var draw = new TileDraw(new PatientExplainer(shape, trainer, [1, 1]), TilesJob.DefaultPatients, TilesJob.DefaultTiles);

        var chosen = draw.Choose([.. Enumerable.Range(0, patients).Select(Create)], new RandomStream(1, "", "test", 0), _ => { });

        Assert.Equal(TissueQuestion.Tiles, chosen.Sum(own => own.Decisive.Union(own.Random).Count()));
        Assert.Equal(Math.Min(patients, TilesJob.DefaultPatients), chosen.DistinctBy(own => own.Patient.PatientId).Count());
        var highest = chosen.First(own => own.Kind == TileKind.For);
        var lowest = chosen.First(own => own.Kind == TileKind.Against);
        Assert.Equal(($"{patients - 1}", Tiles - 1), (highest.Patient.PatientId, highest.Decisive[0]));
        Assert.Equal(("0", 0), (lowest.Patient.PatientId, lowest.Decisive[0]));
    }

    [Fact]
    public void Galleries_keep_two_patterns_apart_and_have_no_random_tile()
    {
        var tiles = Enumerable.Range(0, 48).Select(tile => new KeyedTile(tile / 4, tile < 24 ? TileKind.For : TileKind.Random));
        var features = Enumerable.Range(0, 48).Select(tile => tile % 4 == 0 ? new float[] { 90 + tile, 0 } : [0, 90 + tile]);

        var galleries = TileClusters.Group([.. tiles], [.. features]);

        Assert.Equal([18, 6], galleries.Select(gallery => gallery.Tiles.Length));
        Assert.Equal([0, 4, 8, 12, 16, 20], galleries[1].Tiles.Order());
    }

    private static Example Create(int patient)
    {
        var tiles = new MemoryBag(Enumerable.Range(patient, Tiles).Select(value => (float)value).ToArray(), 1);
        return new Example($"{patient}", default, new PatientBag(new PooledBag(tiles, [TileStatistic.Mean]), null), new Outcome(1, 0));
    }
}
