namespace Lamella.Pathology.Tests;

public sealed class ReuseTests : ExtractionTests
{
    [Fact]
    public void Only_the_tiles_that_another_store_lacks_are_encoded_and_the_bag_is_the_same()
    {
        new SlideZoo(Slides).Good();
        var all = Extract().Tiles;
        var fresh = Bag("good.tif").Features.ToArray();
        Directory.Delete(Store, recursive: true);
        var pilot = MakePilot(new ExtractionContract { MaxTiles = 5, Tissue = TissueMethod.Adaptive });

        var summary = Extract(job => job with { ReusedStores = [pilot] });

        Assert.Equal(all - 5, summary.Tiles);
        Assert.Equal(fresh, Bag("good.tif").Features.ToArray());
    }

    [Fact]
    public void Going_on_from_a_first_look_encodes_no_tile_twice_and_gives_the_direct_bag()
    {
        new SlideZoo(Slides).Good();
        var overnight = ExtractionContract.Usual with { TileSize = 32, MicronsPerPixel = 0.25 };
        Contract = overnight;
        var all = Extract().Tiles;
        var direct = Bag("good.tif");
        Assert.InRange(Row("good.tif").Measures.TilesFound!.Value, TileBudget.Overnight.MaxTiles + 100, int.MaxValue);
        Directory.Delete(Store, recursive: true);
        var firstLook = MakePilot(overnight.WithBudget(TileBudget.Quick));
        Contract = overnight;

        var summary = Extract(job => job with { ReusedStores = [firstLook] });

        Assert.Equal(all - TileBudget.Quick.MaxTiles, summary.Tiles);
        Assert.Equal(direct.Coordinates, Bag("good.tif").Coordinates);
        Assert.Equal(direct.Features.ToArray(), Bag("good.tif").Features.ToArray());
    }

    [Theory]
    [InlineData("tiles")]
    [InlineData("resolution")]
    [InlineData("bag")]
    public void Features_that_may_differ_are_encoded_again(string change)
    {
        new SlideZoo(Slides).WithoutResolution();

        // Both changes keep some tiles at the same positions.
        var pilot = MakePilot(new ExtractionContract { TileSize = change == "tiles" ? 112 : 224 }, change == "resolution" ? 0.25 : 0.5);
        if (change == "bag")
            File.AppendAllText(Directory.GetFiles(Path.Combine(pilot, "bags"))[0], "changed");

        var summary = Extract(job => job with { ReusedStores = [pilot], MicronsPerPixel = 0.5 });

        Assert.Equal(Bag("no-mpp.tif").Count, summary.Tiles);
    }

    [Fact]
    public void A_store_that_does_not_fit_says_why()
    {
        SlideStore.OpenForWriting(Store, Contract).Dispose();
        var wanted = Contract.WithBudget(TileBudget.Thorough) with { Tissue = TissueMethod.Adaptive };

        Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => SlideStore.OpenForWriting(Store, wanted),
            "the tissue rule 'otsu' and up to 10000 random tiles a slide instead of the tissue rule 'adaptive' and all tiles");
    }

    [Fact]
    public void A_withdrawn_patients_new_slide_is_not_encoded_until_the_table_gives_it_to_another()
    {
        ExtractionSummary ExtractFor(string owner, params string[] withdrawn)
        {
            File.WriteAllText(PathOf("table.csv"), $"patient,slide\nP1,good.tif\n{owner},thirds.tif\n");
            return Extract(job => job with { Patients = SlidePatients.Read(PathOf("table.csv")), Withdrawn = withdrawn.ToHashSet() });
        }

        new SlideZoo(Slides).Good();
        ExtractFor("P1");
        var approved = File.ReadAllText(Path.Combine(Store, "slides.csv"));
        new SlideZoo(Slides).ThirdLevels();

        Assert.Equal(0, ExtractFor("P1", withdrawn: "P1").Tiles);
        Assert.Equal(0, ExtractFor("P1").Tiles);
        Assert.Equal(FindingCodes.Withdrawn, Assert.Single(Row("thirds.tif").Findings).Code);
        Assert.Equal(approved, File.ReadAllText(Path.Combine(Store, "slides.csv")));
        Assert.Equal(1, ExtractFor("P2", withdrawn: "P1").Made);
    }

    private string MakePilot(ExtractionContract contract, double? micronsPerPixel = null)
    {
        Contract = contract;
        Extract(job => job with { MicronsPerPixel = micronsPerPixel });
        Directory.Move(Store, PathOf("pilot"));
        Contract = new ExtractionContract();
        return PathOf("pilot");
    }
}
