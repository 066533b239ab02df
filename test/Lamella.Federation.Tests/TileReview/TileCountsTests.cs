namespace Lamella.Federation.Tests;

public class TileCountsTests
{
    private static readonly ImmutableArray<string> Asked = ["tumour", "stroma", "fat"];

    [Fact]
    public void A_count_rests_on_enough_patients_or_joins_the_others()
    {
        // Tumour in all six patients, stroma in three of them, fat often but in one patient only, and one tile of something else.
        List<ReadTile> tiles =
        [
            .. Enumerable.Range(0, 6).SelectMany(p => new ReadTile[] { new(p, TileKind.For, 0), new(p, TileKind.Random, 0) }),
            .. Enumerable.Range(0, 3).Select(p => new ReadTile(p, TileKind.Against, 1)),
            .. Enumerable.Range(0, 8).Select(_ => new ReadTile(4, TileKind.Random, 2)), new(5, TileKind.Against, 3),
        ];
        Assert.Equal([new("tumour", 6, 0, 6), new("stroma", 0, 3, 0), new("fat", 0, 0, 8), new("other", 0, 1, 0)], Count(tiles, 1));
        Assert.Equal([new("tumour", 6, 0, 6), new("stroma", 0, 3, 0), new("other", 0, 1, 8)], [.. Count(tiles, 1, ["tumour", "stroma"])]);

        // With three patients each, fat and the single tile would show one patient: stroma and then tumour join them.
        Assert.Equal([new("other", 6, 4, 15)], Count([.. tiles, new(1, TileKind.Random, 2)], 3));
        Assert.Equal([new("tumour", 6, 0, 6), new("stroma", 0, 3, 0), new("other", 0, 0, 0)],
            Count([.. tiles.Where(t => t.Category < 2)], 3));
        Assert.Null(TileCounts.Of(tiles, Asked, 1, null, 7));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void No_count_tells_of_few_patients_and_no_tile_is_lost(int minimum)
    {
        var draw = new RandomStream(1, "", "test", 0);
        for (var study = 0; study < 300; study++)
        {
            List<ReadTile> tiles = [.. Enumerable.Range(0, 120).Select(_ => new ReadTile(draw.NextInt(12), (TileKind)draw.NextInt(3),
                Math.Min(draw.NextInt(12), draw.NextInt(12)) / 3))];
            if (TileCounts.Of(tiles, Asked, 2, 0.5, minimum) is not { } counts)
                continue;
            Assert.Equal(tiles.Count, counts.Categories.Sum(c => c.For + c.Against + c.Random));
            var hidden = tiles.ToLookup(t => t.Category < 3 && counts.Categories.Any(c => c.Name == Asked[t.Category]) ? t.Category : 3);
            foreach (var category in counts.Categories)
            {
                var own = hidden[Asked.Add(TileCounts.Other).IndexOf(category.Name)];
                (TileKind Kind, long Count)[] cells =
                    [(TileKind.For, category.For), (TileKind.Against, category.Against), (TileKind.Random, category.Random)];
                Assert.All(cells.Where(cell => own.Where(t => t.Kind == cell.Kind).DistinctBy(t => t.Patient).Count() < minimum),
                    cell => Assert.Contains(cell.Count, new long[] { 0, minimum }));
            }
        }
    }

    [Fact]
    public void Tissue_that_decides_is_named_and_nothing_tells_how_few_patients_have_it_on_the_other_side()
    {
        // Tumour is in all tiles that raise results, in a third of the random ones, and in one that lowers them for some patients.
        static ImmutableArray<TileCategory> With(params int[] patients) => TileCounts.Of(Draw((patient, tile) =>
            tile is < 3 or > 9 || (tile == 3 && patients.Contains(patient)) ? 0 : 1), Asked, 1, null, 5)!.Categories;

        Assert.Equal([(90, 0, 60), (0, 90, 120)], With(7).Take(2).Select(c => (c.For, c.Against, c.Random)));
        Assert.Equal(With(), With(7, 20));
        Assert.Equal(Count(Draw((_, _) => 0), 5), Count(Draw((patient, tile) => patient + tile == 0 ? 2 : 0), 5));
        Assert.Equal(With(0, 1, 2, 3, 4), With(7, 20, 21));
        Assert.Equal(With(0, 1, 2, 3, 4), With(9, 11, 12, 29));
    }

    [Theory]
    [InlineData(0.04)]
    [InlineData(0.06)]
    [InlineData(0.1)]
    [Trait("Tier", "long")]
    public void Rounded_counts_of_four_hospitals_show_no_effect_where_there_is_none(double share)
    {
        const int Studies = 500;
        var (draw, found) = (new RandomStream(3, "", "test", 0), new List<string>());
        for (var study = 0; study < Studies; study++)
        {
            var hospitals = Enumerable.Range(0, 4).Select(_ => TileCounts.Of(
                Draw((_, _) => draw.NextDouble() is var x && x < share ? 0 : x < 0.98 ? 1 : 3), Asked, 1, null, 5)!).ToList();
            found.AddRange(Asked.Where(tissue => CommonOdds.Measure([.. hospitals.Select(h => h.TableOf(tissue, isHigh: true))
                .OfType<TwoByTwo>()])?.Interval is { Low: > 1 } or { High: < 1 }));
        }

        foreach (var (tissue, count) in found.CountBy(tissue => tissue))
            TestContext.Current.TestOutputHelper!.WriteLine($"{tissue}: {count / (double)Studies:P1} of {Studies} intervals exclude 1");
        Assert.All(found.CountBy(tissue => tissue), tissue => Assert.InRange(tissue.Value / (double)Studies, 0, 0.07));
    }

    [Fact]
    public void Without_any_effect_intervals_exclude_1_at_their_rate_although_tiles_of_a_patient_are_alike()
    {
        // The three decisive tiles of a patient lie side by side: all show tumour, or none. Random ones are independent.
        var draw = new RandomStream(2, "", "test", 0);
        var (adjusted, plain) = (0, 0);
        const int Studies = 2000;
        for (var study = 0; study < Studies; study++)
        {
            var tiles = new List<ReadTile>();
            for (var patient = 0; patient < 30; patient++)
            {
                var decisive = Draw();
                tiles.AddRange(Enumerable.Range(0, 3).Select(_ => new ReadTile(patient, TileKind.For, decisive)));
                tiles.AddRange(Enumerable.Range(0, 3).Select(_ => new ReadTile(patient, TileKind.Random, Draw())));
            }

            var table = TileCounts.Of(tiles, ["tumour"], 1, null, 1)!.TableOf("tumour", isHigh: true)!;
            adjusted += Excludes1(table) ? 1 : 0;
            plain += Excludes1(table with { DesignEffect = 1 }) ? 1 : 0;
        }

        Assert.InRange(adjusted / (double)Studies, 0.03, 0.07);
        Assert.True(plain / (double)Studies > 0.1, $"{plain} of {Studies}");

        int Draw() => draw.NextDouble() < 0.4 ? 0 : 1;
        static bool Excludes1(TwoByTwo table) => CommonOdds.Measure(table)!.Value.Interval is { Low: > 1 } or { High: < 1 };
    }

    /// <summary>Gets the usual reading: of 30 patients, three tiles that raise results, three that lower them, and six others.</summary>
    private static List<ReadTile> Draw(Func<int, int, int> category) =>
    [
        .. from patient in Enumerable.Range(0, 30)
           from tile in Enumerable.Range(0, 12)
           select new ReadTile(patient, tile < 3 ? TileKind.For : tile < 6 ? TileKind.Against : TileKind.Random, category(patient, tile)),
    ];

    private static ImmutableArray<TileCategory> Count(List<ReadTile> tiles, int minimum, ImmutableArray<string>? asked = null) =>
        [.. TileCounts.Of(tiles, asked ?? Asked, 1, null, minimum)!.Categories.Select(c => c with { DesignEffect = 1 })];
}
