namespace Lamella.Evidence.Tests;

public sealed class TissueRankingTests
{
    private static readonly ImmutableArray<string> Kinds = ["tumour", "stroma", "fat"];

    [Fact]
    public void The_excess_and_its_interval_are_those_worked_by_hand()
    {
        var first = Rank(Hospital(new("tumour", 40, 0, 10, 2), new("other", 10, 50, 90)))[0];

        // 40/50 - 10/100. The variance is 2 (41 * 11 / 52^3 + 11 * 91 / 102^3), and z for 0.025 / 6 is 2.6383.
        Assert.Equal(("tumour", true), (first.Tissue, first.Raises));
        Assert.Equal(0.7, first.Excess.Mean, 9);
        Assert.Equal(0.7 - (2.6383 * 0.091113), first.Excess.Low!.Value, 4);
    }

    [Fact]
    public void Tissue_that_only_fills_the_room_of_another_is_not_named()
    {
        // Lowering tiles are simply those without tumour: stroma and fat keep their ratio of 4 to 1.
        var hospital = Hospital(new("tumour", 500, 0, 300), new("stroma", 0, 400, 560), new("fat", 0, 100, 140));
        var effects = Rank(hospital, hospital, hospital);
        Assert.Equal("tumour", Assert.Single(effects, effect => effect.IsShown).Tissue);
        Assert.Contains("and all 3 hospitals agree.", TissueAnswer.Conclude(effects, "it"));
    }

    [Fact]
    public void A_rare_tissue_with_a_large_odds_ratio_comes_second()
    {
        var hospital = Hospital(new("tumour", 300, 100, 300), new("stroma", 200, 320, 690), new("fat", 0, 80, 10));
        Assert.Equal([("tumour", true), ("fat", false)], Rank(hospital).Where(e => e.IsShown).Select(e => (e.Tissue, e.Raises)));
    }

    [Fact]
    public void A_tissue_that_no_tile_shows_has_no_effect()
    {
        var hospital = Hospital(new("tumour", 20, 18, 40), new("stroma", 10, 12, 20), new("fat", 0, 0, 0));
        Assert.Equal(["stroma", "tumour"], Rank(hospital).Select(effect => effect.Tissue).Order());
    }

    [Fact]
    public void One_tissue_can_decide_in_both_directions()
    {
        var effects = Rank(Hospital(new("tumour", 45, 48, 30), new("stroma", 5, 2, 70)));
        Assert.Contains("tumour, whose tiles lower it in some patients and do the opposite in others",
            TissueAnswer.Conclude(effects, "it"));
    }

    [Fact]
    public void Hospitals_that_do_not_show_it_are_not_said_to_agree()
    {
        var clear = Hospital(new("tumour", 45, 0, 10), new("other", 5, 50, 90));
        var flat = Hospital(new("tumour", 6, 5, 10), new("other", 44, 45, 90));
        var rare = Hospital(new TileCategory("other", 50, 50, 100));
        Assert.Contains("the hospitals differ, and it is clear at only 2 of the 3", TissueAnswer.Conclude(Rank(clear, clear, flat), "it"));
        Assert.Contains("it is seen at 2 of the 3 hospitals", TissueAnswer.Conclude(Rank(clear, clear, rare), "it"));
        Assert.StartsWith("Not shown", TissueAnswer.Conclude(Rank(flat), "it"));
        Assert.StartsWith("Not shown", TissueAnswer.Conclude(Rank(rare), "it"));
    }

    [Theory]
    [InlineData(3, 30, 1, false)]
    [InlineData(2, 14, 1, false)]
    [InlineData(12, 30, 3, false)]
    [InlineData(4, 24, 2, true)]
    [Trait("Tier", "long")]
    public void Random_answers_name_a_tissue_in_at_most_5_percent(int hospitals, int patients, double skew, bool isAlikeInPatient)
    {
        const int Draws = 150;
        var random = new RandomStream(1, "", "test", 0);
        int Guess() => (int)(Math.Pow(random.NextDouble(), skew) * (TissueKinds.Ready.Length + 1));
        SiteTiles Read()
        {
            var typical = Enumerable.Range(0, patients).Select(_ => Guess()).ToList();
            var tiles = Enumerable.Range(0, TissueQuestion.Tiles / 2).Select(turn => turn % patients).SelectMany(patient => new ReadTile[]
            {
                new(patient, patient % 2 == 0 ? TileKind.For : TileKind.Against, isAlikeInPatient ? typical[patient] : Guess()),
                new(patient, TileKind.Random, Guess()),
            });
            return new SiteTiles(new SiteId("a"), TileCounts.Of([.. tiles], TissueKinds.Ready, 1, null, 5)!);
        }

        var named = Enumerable.Range(0, Draws).Count(_ =>
            TissueRanking.Rank(TissueKinds.Ready, [.. Enumerable.Range(0, hospitals).Select(_ => Read())]).Any(effect => effect.IsShown));
        Assert.InRange(named, 0, 0.05 * Draws);
    }

    private static SiteTiles Hospital(params ImmutableArray<TileCategory> counts) => new(new SiteId("a"), new(30, 1, null, counts));

    private static ImmutableArray<TissueEffect> Rank(params SiteTiles[] hospitals) => TissueRanking.Rank(Kinds, hospitals);
}
