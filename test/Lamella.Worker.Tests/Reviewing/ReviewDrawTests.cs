namespace Lamella.Worker.Tests;

public sealed class ReviewDrawTests
{
    private const int Tiles = 48;

    [Theory]
    [InlineData(10)]
    [InlineData(37)]
    [InlineData(300)]
    public void A_review_has_its_stated_tiles_from_both_ends_whatever_the_hospitals_size(int patients)
    {
        // The feature rises with the patient's number and with the tile's.
        var chosen = Choose(patients, (patient, tile) => patient + tile);

        Assert.Equal(TissueQuestion.Tiles, chosen.Sum(own => own.Decisive.Union(own.Random).Count()));
        Assert.Equal(Math.Min(patients, TilesJob.DefaultPatients), chosen.DistinctBy(own => own.Patient.PatientId).Count());
        var highest = chosen.First(own => own.Kind == TileKind.For);
        var lowest = chosen.First(own => own.Kind == TileKind.Against);
        Assert.Equal(($"{patients - 1}", Tiles - 1), (highest.Patient.PatientId, highest.Decisive[0]));
        Assert.Equal(("0", 0), (lowest.Patient.PatientId, lowest.Decisive[0]));
    }

    [Theory]
    [InlineData(1, TileKind.For)]
    [InlineData(-1, TileKind.Against)]
    internal void Tiles_that_every_patient_has_are_not_decisive_however_strong(int sign, TileKind expected)
    {
        // Every patient has fat in tiles 0 to 9, and every second one has tumour in tiles 40 to 47.
        var chosen = Choose(20, (patient, tile) => sign * (tile < 10 ? -9 : tile / 40 * (patient % 2)));

        Assert.Equal([expected], chosen.Where(own => own.Decisive.Length > 0).Select(own => own.Kind).Distinct());
        Assert.Equal(TissueQuestion.Tiles, chosen.Sum(own => own.Decisive.Union(own.Random).Count()));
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

    /// <summary>Draws for a model that is the mean of one feature.</summary>
    private static List<ChosenTiles> Choose(int patients, Func<int, int, float> feature)
    {
        var task = new BinaryTask("y", "1");
        var training = new TrainingSpec { Rounds = 1, Batch = 1, Optimiser = new OptimiserSpec { LearningRate = 1 } };
        var inputs = new InputSpec { Bags = new BagInput { Dimension = 1, Pool = [TileStatistic.Mean] } };
        var shape = ModelShape.Create(HeadPresets.Create("linear"), inputs, task, 0);
        using var trainer = new LocalTrainer(shape, task, training);
        var draw = new ReviewDraw(new PatientExplainer(shape, trainer, [1, 1]), TilesJob.DefaultPatients, TilesJob.DefaultTiles);
        var all = Enumerable.Range(0, patients).Select(patient => Create(patient, feature));
        return draw.Choose([.. all], new RandomStream(1, "", "test", 0), _ => { });
    }

    private static Example Create(int patient, Func<int, int, float> feature)
    {
        var tiles = new MemoryBag(Enumerable.Range(0, Tiles).Select(tile => feature(patient, tile)).ToArray(), 1);
        return new Example($"{patient}", default, new PatientBag(new PooledBag(tiles, [TileStatistic.Mean]), null), new Outcome(1, 0));
    }
}
