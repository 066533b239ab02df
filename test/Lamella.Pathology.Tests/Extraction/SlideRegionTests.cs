using System.IO.Compression;

namespace Lamella.Pathology.Tests;

public sealed class SlideRegionTests : OutlinedSlideTests
{
    [Fact]
    public void Regions_and_labels_count_from_the_corner_of_the_scanned_area()
    {
        Paint("a.scn");
        Draw("a.geojson", Strip("Ignore*", 224, 672), Strip("Tumor", 896, 1120));
        Run("tumor");
        Assert.Equal([(Offset + 672, 0), (Offset + 896, 1)], Columns("a.scn"));
        Assert.Equal(new ScannedArea(Offset, 0, Side, Side), Row("a.scn").Measures.ScannedArea);
    }

    [Theory]
    [InlineData("a.GeoJSON")]
    [InlineData("a.tif.json")]
    [InlineData("a.geojson.gz")]
    [InlineData("a.zip")]
    public void Every_usual_ending_is_read(string name)
    {
        Paint("a.tif");
        var (path, text) = (Path.Combine(RegionFolder, name), Encoding.UTF8.GetBytes(Strip("Ignore*", 224, 672)));
        using (var file = File.Create(path))
        {
            using var zip = name.EndsWith("zip", StringComparison.Ordinal) ? new ZipArchive(file, ZipArchiveMode.Create) : null;
            using var content = zip?.CreateEntry("a.geojson").Open()
                ?? (name.EndsWith("gz", StringComparison.Ordinal) ? new GZipStream(file, CompressionLevel.Fastest) : file);
            content.Write(text);
        }

        Draw("notes.json");
        Assert.Empty(Run().UnusedRegions);
        Assert.Equal(8, Row("a.tif").TilesInBag);
    }

    [Theory]
    [InlineData("a.geojson a.json", "a.json")]
    [InlineData("b.JSON", "b.JSON")]
    [InlineData("a.csv", "a.csv")]
    public void A_file_that_would_be_ignored_is_named(string files, string named)
    {
        File.WriteAllText(SlideOf("a.tif"), "");
        Array.ForEach(files.Split(' '), file => Draw(file, Strip("Ignore*", 224, 672)));
        Assert.ThrowsCode(ErrorCodes.RegionsInvalid, () => Run(), named);
    }

    [Theory]
    [InlineData("Tumor", 224)]
    [InlineData("Ignore*", 5000)]
    public void A_file_without_effect_gives_a_warning(string className, int left)
    {
        Paint("a.tif");
        Draw("a.geojson", Strip(className, left, left + 224));
        Run();
        Assert.Contains(Row("a.tif").Findings, finding => finding.Code == FindingCodes.RegionsUnused);
    }

    [Fact]
    public void Parent_classes_and_closed_lines_count()
    {
        Paint("a.tif");
        Draw("a.geojson", Strip("Ignore*: Fold", 224, 448), Strip("Tumor: Invasive", 896, 1120), Line("[448,224],[448,1120],[672,1120],"
            + "[672,224],[448,224]"));
        Run("Tumor");
        Assert.Equal([(672, 0), (896, 1)], Columns("a.tif"));
        Assert.DoesNotContain(Row("a.tif").Findings, finding => finding.Code == FindingCodes.RegionsUnused);
    }

    [Fact]
    public void A_group_has_the_use_of_its_parent()
    {
        var regions = Regions.Read("""
            <ASAP_Annotations><Annotations><Annotation Type="Rectangle" PartOfGroup="folds"><Coordinates>
            <Coordinate X="0" Y="0"/><Coordinate X="9" Y="9"/></Coordinates></Annotation></Annotations><AnnotationGroups>
            <Group Name="folds" PartOfGroup="Exclude"/><Group Name="Exclude" PartOfGroup="folds"/></AnnotationGroups></ASAP_Annotations>
            """u8.ToArray());
        Assert.Equal(RegionUse.Exclude, Assert.Single(regions.Items).Use);
    }

    [Fact]
    public void Shapes_without_effect_are_named_beside_others()
    {
        Paint("a.tif");
        Draw("a.geojson", Strip("Region*", 0, Side), Strip("Ignore*", 5000, 6000), Line("[0,0],[9,9]"), Strip("Stroma", 0, 9));
        Run();
        var finding = Assert.Single(Row("a.tif").Findings, finding => finding.Code == FindingCodes.RegionsUnused);
        Assert.Equal(SlideVerdict.Warning, finding.Verdict);
        Assert.Matches("Shape 2: outside.*Shape 3: only points.*Shape 4: a class", finding.Words);
    }

    [Fact]
    public void A_name_limits_the_tissue_unless_it_is_asked_for_as_the_class_of_labels()
    {
        Paint("a.tif");
        Draw("a.geojson", Strip("Tumor", 224, 448, key: "name"));
        Run();
        Assert.Equal(4, Row("a.tif").TilesInBag);
        Run("Tumor");
        Assert.Equal([(224, 1), (448, 0), (672, 0), (896, 0)], Columns("a.tif"));
    }

    [Theory]
    [InlineData("Tissue", 8)]
    [InlineData("Region*", 4)]
    public void Only_the_class_Tissue_adds_tissue(string className, int tiles)
    {
        Paint("a.tif");
        Draw("a.geojson", Strip(className, 0, 448));
        Run();
        Assert.Equal(tiles, Row("a.tif").TilesInBag);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Of_an_earlier_releases_bags_only_those_with_wrong_tiles_or_labels_are_made_again(bool hasScores)
    {
        Contract = new ExtractionContract { LeaveOut = hasScores ? [] : null };
        string[] names = ["right.tif", "tiles.tif", "labels.tif"];
        foreach (var (number, name) in names.Index())
        {
            Paint(name, glass: (byte)(240 + number));
            Draw(name + ".geojson", Strip("Tumor", 224, 448));
        }

        Run("Tumor");
        var made = Catalogue();
        Age("right.tif", shift: 0, label: null);
        Age("tiles.tif", shift: 224, label: null);
        Age("labels.tif", shift: 0, label: 0);

        Assert.Equal((2, 1), Run("Tumor") is var summary ? (summary.Made, summary.Kept) : default);
        Assert.Equal(made.Select(row => row.BagSha256), Catalogue().Select(row => row.BagSha256));
        Assert.Equal(0, Run("Tumor").Made);
    }

    /// <summary>Leaves a slide's row as an earlier release wrote it, and its bag with other places or labels.</summary>
    private void Age(string file, int shift, byte? label)
    {
        var (row, bag) = (Row(file), Bag(file));
        using var store = SlideStore.OpenForWriting(Store, Contract);
        var path = store.BagOf(row.Slide);
        BagFile.Write(path, new FeatureBag(bag.PatientId, bag.Count, bag.Features, bag.Contract,
            [.. bag.Coordinates!.Select(place => place + shift)], [.. bag.TileLabels!.Select(own => label ?? own)],
            slides: [.. bag.Slides], sourceSha256: bag.SourceSha256),
            [.. BagFile.ReadScores(path).Select(tile => tile with { X = tile.X + shift, Y = tile.Y + shift })]);
        store.Catalogue.Save(row with { Measures = row.Measures with { ScannedArea = null }, BagSha256 = FileDigest.Sha256(path) });
    }

    private ExtractionSummary Run(string? truth = null) => Extract(job => job with { RegionFolder = RegionFolder, TruthClass = truth });

    private IEnumerable<(int X, int Label)> Columns(string file) => Bag(file) is var bag
        ? bag.TileLabels!.Select((label, i) => (bag.Coordinates![2 * i], (int)label)).Distinct().Order() : [];

    private static string Line(string corners) => $$$"""
        {"type":"Feature","properties":{"classification":"Ignore*"},"geometry":{"type":"LineString","coordinates":[{{{corners}}}]}}
        """;
}
