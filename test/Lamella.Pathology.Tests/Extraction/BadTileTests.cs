using PureHDF;

namespace Lamella.Pathology.Tests;

/// <summary>Painted slides that are altered at known places: which tiles are found, and what becomes of them.</summary>
public sealed class BadTileTests : ExtractionTests
{
    private const int Middle = PaintedPicture.Width / 2, Tile = 224;

    public BadTileTests() => Contract = new ExtractionContract { LeaveOut = ExtractionContract.UsualDefects };

    public static TheoryData<string> Hospitals => [.. PaintedSlideBuilder.Hospitals];

    [Theory, MemberData(nameof(Hospitals))]
    public void A_sound_slide_keeps_every_tile(string hospital)
    {
        Assert.All(Tiles(hospital, _ => { }), tile => Assert.True(tile.IsInBag));

        Assert.DoesNotContain(Row("slide.tif").Findings, finding => finding.Code == FindingCodes.BadTiles);
    }

    /// <summary>All blurred tiles are found, and no sharp one.</summary>
    [Theory, MemberData(nameof(Hospitals))]
    public void The_blurred_half_of_a_slide_is_left_out(string hospital)
    {
        var tiles = Tiles(hospital, picture => picture.Blur(Middle, radius: 2));

        Assert.Equal((1, 0), Found(tiles, TileDefect.Blur, 0, Middle));
        Assert.All(tiles, tile => Assert.Equal(tile.X >= Middle, tile.IsInBag));
        Assert.Contains(Row("slide.tif").Findings, finding => finding is { Code: FindingCodes.BadTiles, Verdict: SlideVerdict.Warning });
    }

    /// <summary>Enlarged tiles look blurred, but only those that the scanner has blurred are left out.</summary>
    [Theory]
    [InlineData(0.7)]
    [InlineData(1, Explicit = true)]
    [Trait("Tier", "long")]
    public void Enlarged_tiles_are_left_out_only_if_the_slide_is_blurred(double micronsPerPixel)
    {
        const int edge = PaintedPicture.Width / 4;
        foreach (var hospital in PaintedSlideBuilder.Hospitals)
        {
            var sharp = Tiles(hospital, _ => { }, micronsPerPixel);
            Assert.DoesNotContain(Row("slide.tif").Findings, finding => finding.Code == FindingCodes.OutOfFocus);
            var blurred = Tiles(hospital, picture => picture.Blur(edge, radius: 2), micronsPerPixel);

            Assert.All(sharp, tile => Assert.True(tile.IsInBag));
            var width = Tile * Contract.MicronsPerPixel / micronsPerPixel;
            Assert.All(blurred.Where(tile => tile.X >= edge || tile.X + width <= edge),
                tile => Assert.Equal(tile.X >= edge, tile.IsInBag));
        }
    }

    /// <summary>At least nine in ten tiles under blue ink are found, half of those under green ink, and none beside it.</summary>
    [Theory]
    [InlineData(0.55, 0.75, 0.95, 0.9)]
    [InlineData(0.5, 0.85, 0.6, 0.5)]
    [Trait("Tier", "long")]
    public void Ink_through_which_tissue_can_be_seen_is_left_out(double red, double green, double blue, double minFound)
    {
        foreach (var hospital in PaintedSlideBuilder.Hospitals)
        {
            var (found, wrong) = Found(Tiles(hospital, picture => picture.Ink(Middle, (red, green, blue))), TileDefect.Ink, 0, Middle);

            Assert.InRange(found, minFound, 1);
            Assert.Equal(0, wrong);
        }
    }

    /// <summary>All tiles of a fold are found, but so is a tenth of others where the stain is dark: folds are only shown.</summary>
    [Theory, MemberData(nameof(Hospitals))]
    [Trait("Tier", "long")]
    public void A_fold_is_found_and_stays_in_the_bag(string hospital)
    {
        var tiles = Tiles(hospital, picture => picture.Fold(4 * Tile, 5 * Tile));

        var (found, wrong) = Found(tiles, TileDefect.Fold, 4 * Tile, 5 * Tile);
        Assert.Equal(1, found);
        Assert.InRange(wrong, 0, 0.1);
        Assert.All(tiles, tile => Assert.True(tile.IsInBag));
    }

    [Fact]
    public void The_bag_has_the_features_of_the_tiles_that_are_left()
    {
        var scored = Tiles("alder", picture => picture.Blur(Middle, radius: 2));
        var bag = Bag("slide.tif");
        var record = Row("slide.tif");
        Contract = Contract with { LeaveOut = [] };
        Directory.Delete(Store, recursive: true);
        Extract();
        var all = Bag("slide.tif");

        var rows = Enumerable.Range(0, all.Count).Where(i => all.Coordinates![2 * i] >= Middle).ToArray();
        Assert.Equal(rows.SelectMany(i => all.Row(i).ToArray()), bag.Features.ToArray());
        Assert.Equal(rows.SelectMany(i => all.Coordinates![(2 * i)..((2 * i) + 2)]), bag.Coordinates);
        Assert.Equal(scored.Where(tile => tile.IsInBag).SelectMany(tile => new[] { tile.X, tile.Y }), bag.Coordinates);
        Assert.Equal((bag.Count, 0, all.Count - bag.Count), (record.TilesInBag, record.TilesLeftOut, record.Measures.BadTiles!.LeftOut));
    }

    [Fact]
    public void A_slide_without_a_usable_tile_is_refused()
    {
        var picture = new PaintedPicture("alder");
        picture.Blur(PaintedPicture.Width, radius: 2);
        picture.Write(SlideOf("slide.tif"));

        var summary = Extract(job => job with { Quality = new QualityOptions { MinUsableFocus = 0 } });

        Assert.Equal((0, 1), (summary.Made, summary.Refused));
        Assert.Contains(Row("slide.tif").Findings, finding => finding is { Code: FindingCodes.BadTiles, Verdict: SlideVerdict.Refused });
    }

    /// <summary>What a run leaves that was killed between a bag and its row, and a patient who becomes known later.</summary>
    [Fact]
    public void Scores_outlive_a_lost_row_and_a_new_patient()
    {
        var scores = Tiles("alder", picture => picture.Blur(Middle, radius: 2));
        var before = Row("slide.tif");
        using (var catalogue = SlideCatalogue.Open(Path.Combine(Store, "private", "catalogue.db")))
            catalogue.Remove(SlideOf("slide.tif"));
        File.WriteAllText(PathOf("clinical.csv"), "patient_id\nslide\n");

        var summary = Extract(job => job with { Patients = SlidePatients.Read(PathOf("clinical.csv"), null, null) });

        Assert.Equal(1, summary.Kept);
        Assert.Equal(before.Measures.BadTiles, Row("slide.tif").Measures.BadTiles);
        Assert.NotEqual(before.PatientPseudonym, Row("slide.tif").PatientPseudonym);
        Assert.Equal(scores, Scores());
    }

    /// <summary>An older contract does not name defects: its file, hash and bags stay as they were.</summary>
    [Fact]
    public void Without_the_key_nothing_is_scored()
    {
        Contract = new ExtractionContract();

        Assert.Empty(Tiles("alder", _ => { }));

        Contract.Write(PathOf("old.json"));
        Assert.DoesNotContain("leaveOut", File.ReadAllText(PathOf("old.json")));
        Assert.Null(ExtractionContract.Read(PathOf("old.json")).LeaveOut);
        Assert.Null(Row("slide.tif").Measures.BadTiles);
        using var bag = H5File.OpenRead(Path.Combine(Store, "bags", Row("slide.tif").Slide + ".h5"));
        Assert.Equal(["coords", "features"], bag.Children().Select(child => child.Name).Order());
    }

    [Fact]
    public void Only_what_leaves_tiles_out_changes_the_hash()
    {
        string Hash(params TileDefect[]? defects) => new ExtractionContract { LeaveOut = defects }.ToFeatureContract(64).Hash();

        Assert.Equal("e0008e9df8d28c2b9cbe49d705e2e704314e3982f32582b34ce8816345bbc5f3", Hash(null));
        Assert.Equal(Hash(null), Hash());
        Assert.NotEqual(Hash(), Hash(TileDefect.Ink));
        Assert.Equal(Hash(TileDefect.Blur, TileDefect.Ink), Hash(TileDefect.Ink, TileDefect.Blur));
    }

    /// <summary>Gets the share of tiles between two columns that have a defect, and the share of all others that have any.</summary>
    private static (double Found, double Wrong) Found(IReadOnlyList<ScoredTile> tiles, TileDefect defect, int left, int right)
    {
        var there = tiles.Where(tile => tile.X >= left && tile.X + Tile <= right).ToList();
        var others = tiles.Except(there).ToList();
        var (found, wrong) = (there.Count(tile => tile.Score.Has(defect)), others.Count(tile => tile.Score.FindDefect([]) is not null));
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{defect}: found in {found} of {there.Count} tiles; false alarms in {wrong} of {others.Count} other tiles");
        return (found / (double)there.Count, wrong / (double)others.Count);
    }

    private IReadOnlyList<ScoredTile> Tiles(string hospital, Action<PaintedPicture> alter,
        double micronsPerPixel = SlideZoo.MicronsPerPixel)
    {
        var picture = new PaintedPicture(hospital, micronsPerPixel);
        alter(picture);
        picture.Write(SlideOf("slide.tif"));
        Extract();
        return Scores();
    }

    private IReadOnlyList<ScoredTile> Scores()
    {
        using var store = SlideStore.OpenForReading(Store);
        return BagFile.ReadScores(store.BagOf(Row("slide.tif").Slide));
    }
}
