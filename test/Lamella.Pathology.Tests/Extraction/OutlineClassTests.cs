namespace Lamella.Pathology.Tests;

public sealed class OutlineClassTests : OutlinedSlideTests
{
    [Theory]
    [InlineData(null, null, 12)]
    [InlineData(null, "Artifact", 8)]
    [InlineData("tumor", null, 8)]
    [InlineData("Tumor", "artifact", 4)]
    public void The_contract_chooses_the_classes(string? read, string? ignored, int tiles)
    {
        Contract = new() { Outlines = read?.Split(','), IgnoreOutlines = ignored?.Split(',') };
        Paint("a.tif");
        Draw("a.geojson", Strip("Region*", 0, Side), Strip("Tumor: Invasive", 224, 896), Strip("Artifact", 224, 448),
            Strip("Ignore*", 448, 672));
        Extract(job => job with { RegionFolder = RegionFolder });
        Assert.Equal(tiles, Row("a.tif").TilesInBag);
    }

    [Fact]
    public void A_slide_is_refused_until_its_outline_lies_beside_it_and_a_box_only_narrows_that()
    {
        Contract = new() { Outlines = ["Tumor"] };
        Paint("a.tif");
        File.WriteAllText(PathOf("overrides.csv"), "slide,region\na,448 0 896 1344");
        void Run() => Extract(job => job with { Overrides = OverrideTable.Read(PathOf("overrides.csv")) });

        Run();
        Assert.Equal((FindingCodes.NoOutline, 0), (Row("a.tif").Findings[0].Code, Row("a.tif").TilesInBag));

        File.WriteAllText(SlideOf("a.geojson"), Strip("Tumor", 224, 672));
        Run();
        Assert.Equal(4, Row("a.tif").TilesInBag);
    }

    [Fact]
    public void Tissue_outside_the_outlines_is_not_taken_for_the_colour_of_glass()
    {
        // Tissue covers all of this slide, which has 4 x 4 tiles.
        Contract = ExtractionContract.Usual with { Outlines = ["Tumor"] };
        ArchiveSlides.Write(Slides, number: 1);
        Draw("1-0.geojson", Strip("Tumor", 0, 448));
        Extract(job => job with { RegionFolder = RegionFolder });
        Assert.Equal(6, Assert.Single(Catalogue()).TilesInBag);
    }

    [Fact]
    public void The_hash_covers_the_classes_in_any_order_and_case()
    {
        static string Hash(string[]? read, string[]? ignored) =>
            new ExtractionContract { Outlines = read, IgnoreOutlines = ignored }.ToFeatureContract(64).Hash();

        Assert.Equal(Hash(["Tumor", "Stroma"], null), Hash(["stroma", "TUMOR"], null));
        Assert.Distinct([Hash(null, null), Hash(["Tumor"], null), Hash(["Stroma"], null), Hash(null, ["Tumor"])]);
    }

    [Theory]
    [InlineData("Tumor,Stroma", "without a comma")]
    [InlineData(" ", "1 to 64")]
    [InlineData("fold", "both read and ignored")]
    public void Invalid_classes_are_refused(string read, string fault) => Assert.ThrowsCode(ErrorCodes.StoreUnusable,
        () => new ExtractionContract { Outlines = [read], IgnoreOutlines = ["Fold"] }.Check("a test"), fault);
}
