namespace Lamella.Evidence.Tests;

public sealed class TileReadingTests : FolderTests
{
    [Fact]
    public void Readers_with_known_errors_have_the_agreement_and_odds_ratio_that_follow_from_them()
    {
        // Tumour in 70 % of decisive tiles and 20 % of random ones, everywhere else stroma; the readers err in 10 % and 15 %.
        const int Tiles = 40_000;
        const double Decisive = 0.7, Random = 0.2, One = 0.1, Other = 0.15;
        var draw = new RandomStream(1, "", "test", 0);
        var key = Key([.. Enumerable.Range(0, Tiles).Select(i => new KeyedTile(i % 500, i % 2 == 0 ? TileKind.For : TileKind.Random))]);
        bool[] tumour = [.. key.Tiles.Select(t => draw.NextDouble() < (t.Kind == TileKind.For ? Decisive : Random))];
        var reading = new TileReading(key, [Read("A", One), Read("B", Other)]);

        double bothRight = (1 - One) * (1 - Other), bothWrong = One * Other, share = (Decisive + Random) / 2;
        double SaysTumour(double error) => (share * (1 - error)) + ((1 - share) * error);
        var chance = (SaysTumour(One) * SaysTumour(Other)) + ((1 - SaysTumour(One)) * (1 - SaysTumour(Other)));
        Assert.Equal((bothRight + bothWrong - chance) / (1 - chance), reading.Agreement!.Value.Kappa, 0.01);

        // Together they err as often as they do on average.
        const double Error = (One + Other) / 2;
        static double Odds(double share) =>
            ((share * (1 - Error)) + ((1 - share) * Error)) / (((1 - share) * (1 - Error)) + (share * Error));
        var ratio = CommonOdds.Measure(reading.Count(5)!.TableOf("tumour", isHigh: true)!)!.Value;
        Assert.Equal(1, ratio.Value / (Odds(Decisive) / Odds(Random)), 0.05);
        Assert.InRange(Odds(Decisive) / Odds(Random), ratio.Interval.Low, ratio.Interval.High);
        Assert.Equal(Tiles, reading.Tiles.Count);

        TileAnswers Read(string name, double error) =>
            new(key.Id, name, [.. tumour.Select(t => (int?)(t == draw.NextDouble() >= error ? 0 : 1))]);
    }

    [Fact]
    public void A_tile_counts_once_for_the_readers_who_named_it()
    {
        var key = Key([.. Enumerable.Range(0, 5).Select(i => new KeyedTile(i, TileKind.For))]);
        var reading = new TileReading(key,
            [new(key.Id, "A", [0, 0, 0, null, null]), new(key.Id, "B", [0, 0, 0, null, null]), new(key.Id, "C", [1, 1, 1, 2, null])]);

        // One of three readers saw stroma in three tiles, so one tile counts as stroma.
        Assert.Equal([0, 1, 0, 2, null], reading.ChooseCategories());
        Assert.Equal(4, reading.Tiles.Count);
    }

    [Fact]
    public void Readers_with_excesses_of_49_and_59_have_54_together_and_no_narrower_interval()
    {
        // Of 100 decisive tiles, they see tumour in 74 and 79. Of 100 random ones, in 25 and 20. They seldom err on the same tile.
        var key = Key([.. Enumerable.Range(0, 200).Select(i => new KeyedTile(i % 100, i < 100 ? TileKind.For : TileKind.Random))]);
        var one = Read("A", tile => tile is < 74 or (>= 100 and < 125));
        var other = Read("B", tile => tile is (>= 19 and < 98) or (>= 123 and < 143));

        var together = Excess(one, other);

        Assert.Equal(0.49, Excess(one).Value, 9);
        Assert.Equal(0.59, Excess(other).Value, 9);
        Assert.Equal(0.54, together.Value, 0.0101);
        Assert.Equal(together, Excess(other, one));
        Assert.InRange(together.Variance, Excess(other).Variance, Excess(one).Variance);

        var counts = new TileReading(key, [one, other]).Count(5)!;
        var tissue = new TissueEvidence(new TissueQuestion(key.Categories, true, null), [new SiteTiles(key.Site, counts)], null);
        var findings = TissueAnswer.Read(tissue, TrainingWays.Of("private"), isAtChance: false)!;
        Assert.Contains("Readers agree poorly (kappa 0.16).", findings.Answer.Sentences);
        Assert.True(findings.Reviews[0].IsAveraged);

        TileAnswers Read(string name, Func<int, bool> seesTumour) =>
            new(key.Id, name, [.. Enumerable.Range(0, 200).Select(tile => (int?)(seesTumour(tile) ? 0 : 1))]);
        TissueExcess Excess(params ImmutableArray<TileAnswers> readers) =>
            TissueExcess.Of(new TileReading(key, readers).Count(5)!, "tumour", raises: true, setAside: [])!;
    }

    [Fact]
    public void Each_count_of_several_readers_is_their_mean_in_whole_tiles()
    {
        var draw = new RandomStream(1, "", "test", 0);
        for (var review = 0; review < 200; review++)
        {
            var key = Key([.. Enumerable.Range(0, 200).Select(i => new KeyedTile(i % 40, (TileKind)draw.NextInt(3)))]);
            ImmutableArray<TileAnswers> readers = [.. Enumerable.Range(0, 2 + (review % 3))
                .Select(reader => new TileAnswers(key.Id, $"{reader}", [.. key.Tiles.Select(_ => (int?)draw.NextInt(3))]))];
            var own = readers.SelectMany(reader => new TileReading(key, [reader]).Tiles).ToList();

            foreach (var (cell, count) in new TileReading(key, readers).Tiles.CountBy(tile => (tile.Kind, tile.Category)))
                Assert.Equal(own.Count(tile => (tile.Kind, tile.Category) == cell) / (double)readers.Length, count, 1.001);
        }
    }

    [Theory]
    [InlineData(null, null, null)]
    [InlineData(0.4, null, "Readers\u2019 kappa: 0.40.")]
    [InlineData(0.39, -0.05, "Readers agree poorly (kappa \u22120.05 to 0.39).")]
    [InlineData(0.8, 0.1, "Some readers agree poorly (kappa 0.10 to 0.80).")]
    public void Poor_agreement_is_said_in_words(double? one, double? other, string? expected) =>
        Assert.Equal(expected, TissueAnswer.DescribeKappas([one, other]));

    [Fact]
    public void A_need_is_named_if_the_counts_name_the_tissue_and_enough_patients_have_it()
    {
        // Tumour and other tissue in six patients, stroma in one. Five patients have a high result, four a low one.
        var key = Key([.. Enumerable.Range(0, 13).Select(i => new KeyedTile(i % 6, TileKind.For))]);
        ImmutableArray<PatientChange> patients =
            [.. Enumerable.Range(0, 9).Select(i => new PatientChange(i < 5, [i < 5 ? i : 0, 1, 2.3456]))];
        var reading = new TileReading(key, [new(key.Id, "A", [0, 0, 0, 0, 0, 0, 2, 2, 2, 2, 2, 2, 1])])
        {
            Tissues = [new TestedTissue(0, 0.87, 0.02, patients), new TestedTissue(1, 1, 0, patients)],
        };
        var need = Assert.Single(reading.Count(5)!.Needs!.Value);
        Assert.Equal(("tumour", true, 5, 0.9, 0), (need.Name, need.IsHigh, need.Patients, need.Found, need.Mistaken));
        Assert.Equal([new(2, 1.58), new(1, 0), new(2.35, 0)], need.Changes);
        Assert.Equal([true, false], reading.Count(4)!.Needs!.Value.Select(n => n.IsHigh));
        Assert.Null(reading.Count(6)!.Needs);
    }

    [Fact]
    public void Over_hospitals_each_patient_counts_the_same()
    {
        static TileCounts Site(long patients, double mean, double deviation) => new(9, 1, null, [])
        {
            Needs = [new TissueNeed("tumour", true, patients, 0.9, 0,
                [.. TissueNeed.Shares.Select(_ => new TissueChange(mean, deviation))])],
        };
        var all = Assert.Single(NeedResult.Of(["tumour", "stroma"], [Site(10, 1, 2), Site(30, 3, 1), new(9, 1, null, [])]));

        // Mean (10 + 90) / 40; standard error: root of 10 * 4 + 30 * 1, over 40; Student's t with 38 degrees of freedom: 2.0244.
        Assert.Equal((40, 2.5), (all.Patients, all.Changes[0].Mean));
        Assert.Equal(2.5 - (2.0244 * Math.Sqrt(70) / 40), all.Changes[0].Low!.Value, 4);
    }

    [Fact]
    public void Answers_belong_to_one_set_of_tiles_and_replace_those_of_the_same_reader()
    {
        var folder = new TileReviewFolder(PathOf("tiles"));
        var key = Key([new KeyedTile(0, TileKind.For), new KeyedTile(1, TileKind.Random)]);
        folder.Save(key);
        Assert.Equal(ErrorCodes.FileMissing, Assert.Throws<LamellaException>(folder.Read).Code);
        folder.Import(Save(key.Id, "Dr Ada", "0,1"));
        folder.Import(Save(key.Id, "B", "0,null"));
        folder.Import(Save(key.Id, " dr  ada ", "2,2"));
        Assert.Equal([("Dr Ada", 2), ("B", 0)], folder.Read().Readers.Select(r => (r.Reader, r.Answers[0]!.Value)));

        Assert.All(
            [
                Save("0123456789abcdef", "A", "0,1"), Save(key.Id, " ", "0,1"), Save(key.Id, "A", "0"), Save(key.Id, "A", "0,3"),
                Save(key.Id, "A", "0,-1"),
            ],
            wrong => Assert.Equal(ErrorCodes.UsageWrong, Assert.Throws<LamellaException>(() => folder.Import(wrong)).Code));
    }

    private static TileKey Key(ImmutableArray<KeyedTile> tiles) =>
        new(new string('a', 64), new string('b', 64), new SiteId("north"), ["tumour", "stroma"], tiles);

    private string Save(string reading, string reader, string answers)
    {
        var file = PathOf($"{Directory.GetFiles(Folder).Length}.json");
        File.WriteAllText(file, $$"""{"reading":"{{reading}}","reader":"{{reader}}","answers":[{{answers}}]}""");
        return file;
    }
}
