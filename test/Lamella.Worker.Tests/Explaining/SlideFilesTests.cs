namespace Lamella.Worker.Tests;

public sealed class SlideFilesTests : FolderTests
{
    [Theory]
    [InlineData("slides/A1.tif slides/B1.tif", "A1.tif B1.tif")]
    [InlineData("slides/P1/A1.tif slides/P2/A1.tif", "P1/A1.tif P2/A1.tif")]
    [InlineData("slides/P1/A1.tif slides/P2/B1.tif", "P1/A1.tif P2/B1.tif")]
    [InlineData("slides/1.2.3.5 slides/1.2.3.6", "1.2.3.5 1.2.3.6")]
    [InlineData("slides/A1.tif slides/P2/A1.tif", "slides/A1.tif P2/A1.tif")]
    [InlineData("slides/P1/A1.tif slides/old/P1/A1.tif", "slides/P1/A1.tif old/P1/A1.tif")]
    public void No_slide_has_a_name_with_which_the_path_of_another_ends(string slides, string names)
    {
        var records = Records(slides);
        var files = new SlideFiles(records);
        Assert.Equal(names.Split(' '), records.Values.Select(files.NameOf));
    }

    [Theory]
    [InlineData("slides/A1.tif", "A1.geojson", "A1.geojson")]
    [InlineData("slides/P1/A1.tif slides/P2/B1.tif", "A1.tif.geojson B1.geojson", "A1.tif.geojson")]
    [InlineData("slides/P1/A1.tif slides/P2/A1.tif", "A1.geojson P2/A1.geojson", null)]
    [InlineData("slides/P1/A1.tif slides/P2/A1.tif", "A1.geojson P1/A1.geojson", "P1/A1.geojson")]
    [InlineData("slides/2026/P1/A1.tif slides/2026/P2/A1.tif", "2026/P1/A1.geojson", "2026/P1/A1.geojson")]
    [InlineData("slides/A1.tif slides/P2/A1.tif", "A1.geojson", "A1.geojson")]
    [InlineData("slides/P2/A1.tif slides/A1.tif", "A1.geojson", null)]
    public void The_first_slide_has_the_regions_of_its_own_path(string slides, string regions, string? expected)
    {
        foreach (var file in regions.Split(' '))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(PathOf("regions", file))!);
            File.WriteAllText(PathOf("regions", file), "[]");
        }

        var found = new SlideFiles(Records(slides)).FindRegions(PathOf("regions"), "slide-0");
        Assert.Equal(expected is null ? null : PathOf("regions", expected), found);
    }

    [Theory]
    [InlineData(50, 1, 1, 101, 1, 101, 151)]
    [InlineData(448, 0, 0, 449, 0, 897, 0)]
    [InlineData(112, 7, 9)]
    public void Without_the_slide_tiles_are_as_large_as_their_grid(int side, params int[] places)
    {
        var contract = new FeatureContract { EncoderSha256 = "", MicronsPerPixel = 0.5, TileSize = 224, Preprocessing = "", Dimension = 2 };
        var bag = new FeatureBag("P1", places.Length / 2, new float[places.Length], contract, places);
        Assert.Equal(side, new SlideFiles(Records("slides/A1.tif")).SideOf(bag, 0));
    }

    [Fact]
    public void A_tile_is_oblong_on_a_slide_with_oblong_pixels()
    {
        var contract = new FeatureContract { EncoderSha256 = "", MicronsPerPixel = 0.5, TileSize = 224, Preprocessing = "", Dimension = 2 };
        var bag = new FeatureBag("P1", 1, new float[2], contract, [0, 0]);
        var measures = new SlideMeasures { MicronsPerPixel = (0.25 + 0.5) / 2, PixelAspect = 0.25 / 0.5 };
        var slide = new SlideRecord { File = PathOf("A1.tif"), Slide = bag.SlideNames[0], Measures = measures };

        var (across, down) = new SlideFiles(new Dictionary<string, SlideRecord> { [slide.Slide] = slide }).ExtentOf(bag, 0);

        Assert.Equal(448, across, 1e-9);
        Assert.Equal(224, down, 1e-9);
    }

    private Dictionary<string, SlideRecord> Records(string slides) => slides.Split(' ').Index().ToDictionary(s => $"slide-{s.Index}",
        s => new SlideRecord { File = Path.GetFullPath(PathOf(s.Item)), Slide = $"slide-{s.Index}" });
}
