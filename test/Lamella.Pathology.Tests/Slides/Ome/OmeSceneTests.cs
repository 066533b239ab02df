using static Lamella.Pathology.Tests.Scenes;
using static Lamella.Testing.TiffWriter;

namespace Lamella.Pathology.Tests;

/// <summary>Which images of an OME-TIFF file are the slide.</summary>
public sealed class OmeSceneTests : ExtractionTests
{
    private const string Name = "a.ome.tif";

    [Theory]
    [InlineData("label", "", 256, false)]
    [InlineData("A7.vsi - macro image", "PhysicalSizeX='0.5'", 256, false)]
    [InlineData("SlidePreview", "PhysicalSizeX='0.1'", 256, false)]
    [InlineData("Image0", "", 256, true)]
    [InlineData("", "PhysicalSizeX='3.4'", 256, true)]
    [InlineData("", "PhysicalSizeX='0.5'", 0, true)]
    public void A_photo_before_the_tissue_is_in_no_level(string name, string resolution, int tile, bool isUncertain)
    {
        WriteOme(SlideOf(Name), Describe(name, Label, resolution) + Describe("macrophages", Tissue), Label with { Tile = tile },
            Tissue with { Smaller = [Tissue.Halve(), Label with { Width = 300, Height = 100 }] });

        using var slide = SlideOpener.Open(SlideOf(Name));

        Assert.Equal(2, slide.Levels.Count);
        Assert.Equal(Expect(Tissue), Read(slide, 0));
        Assert.Equal(Expect(Tissue.Halve()), Read(slide, 1));
        Assert.Equal(isUncertain, ReadingFindings.OfImages(slide.Info, hasRegions: false).Any(f => f.Code == FindingCodes.ImagesLeftOut));
        Assert.Contains(slide.Identifying, info => info.Kind <= IdentifyingKind.OtherImage);
    }

    [Theory]
    [InlineData("label", FindingCodes.LabelPicture)]
    [InlineData("a & b", FindingCodes.FormatUnsupported)]
    public void A_file_in_which_no_image_is_known_to_be_tissue_leaves_no_picture(string name, string code)
    {
        WriteOme(SlideOf(Name), Describe(name, Label) + Describe("overview", Label), Label, Label);

        Extract();

        Assert.Equal(code, Assert.Single(Row(Name).Findings).Code);
        Assert.Empty(Directory.GetFiles(Store, "*.jpg", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, null)]
    [InlineData(false, 0.5)]
    public void An_image_that_does_not_say_that_it_is_a_label_has_no_open_picture(bool isOme, double? option)
    {
        if (isOme)
            WriteOme(SlideOf(Name), Describe("", Label, ""), Label);
        else
            Write(SlideOf(Name), "", Label);

        Extract(job => job with { MicronsPerPixel = option });

        using var store = SlideStore.OpenForReading(Store);
        Assert.Equal([store.OverviewOf(Row(Name).Slide, isPrivate: true)], Directory.GetFiles(Store, "*.jpg", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void A_large_unnamed_label_with_the_scans_resolution_is_never_read(bool isOme, bool isFirst)
    {
        int[] pink = [245, 170, 200];
        var printed = new TiffPage(Side + 100, Side, (x, y, colour) => y % 200 < 60 && x % 40 < 14 ? 25 : pink[colour]);
        TiffPage[] pages = isFirst ? [printed, Tissue] : [Tissue, printed];
        if (isOme)
            WriteOme(SlideOf(Name), Describe("", pages[0]) + Describe("", pages[1]), pages);
        else
            Write(SlideOf(Name), "", pages);

        using var slide = SlideOpener.Open(SlideOf(Name));

        Assert.Equal(Expect(Tissue), Read(slide));
        Assert.Equal(1, slide.Info.LeftOutImageCount);
    }

    [Fact]
    public void A_file_whose_unnamed_images_all_look_like_labels_is_refused_without_a_picture()
    {
        WriteOme(SlideOf(Name), Describe("", Label) + Describe("", Label), Label, Label);

        Extract();

        Assert.Equal(FindingCodes.LabelPicture, Assert.Single(Row(Name).Findings).Code);
        Assert.Empty(Directory.GetFiles(Store, "*.jpg", SearchOption.AllDirectories));
    }

    [Fact]
    public void A_small_unnamed_image_is_left_out_until_the_overrides_ask_for_it()
    {
        var small = Paint(448, 0, 448);
        WriteOme(SlideOf(Name), Describe("", Tissue) + Describe("", small) + Describe("label", Label), Tissue, small, Label);
        File.WriteAllText(PathOf("overrides.csv"), $"slide,scenes\n{Name},all\n");

        Extract();
        Assert.Equal((4, true), Result());
        Extract(job => job with { Overrides = OverrideTable.Read(PathOf("overrides.csv")) });
        Assert.Equal((8, false), Result());

        (int, bool) Result() => (Row(Name).TilesInBag, Row(Name).Findings.Any(f => f.Code == FindingCodes.ImagesLeftOut));
    }

    [Theory]
    [InlineData("Block B macro-dissected", "0.5", 2, 0)]
    [InlineData("Block B overview section", "0.5", 2, 0)]
    [InlineData("Macro of block B", "9", 1, 1)]
    [InlineData("Label of block B", "0.5", 1, 1)]
    public void An_image_with_a_word_for_photos_inside_its_name_is_read_or_counted(string name, string size, int scenes, int leftOut)
    {
        var page = Paint(64, 16, 48);
        WriteOme(SlideOf(Name), Describe("macro-dissected", page) + Describe(name, page, $"PhysicalSizeX='{size}'"), page, page);

        using var slide = SlideOpener.Open(SlideOf(Name));

        Assert.Equal((scenes, leftOut), (slide.Info.SceneCount, slide.Info.LeftOutImageCount));
    }

    [Fact]
    public void Tags_with_another_resolution_are_mentioned_and_remedies_name_the_encoder()
    {
        WriteOme(SlideOf(Name), Describe("", Tissue), Tissue with { Resolution = (10_000, 3) });

        var findings = Assert.Single(Scan().Slides).Findings.ToDictionary(finding => finding.Code, finding => finding.Words);

        Assert.Contains("but 1 in its TIFF tags", findings[FindingCodes.OtherResolution]);
        Assert.Contains("encoder contract builtin --minimum-tissue", findings[FindingCodes.FewTiles]);
    }

    [Fact]
    public void All_scenes_have_the_tiles_that_they_have_alone()
    {
        var second = Paint(1120, 224, 896);
        WriteOme(SlideOf("1.ome.tif"), Describe("", Tissue), Tissue);
        WriteOme(SlideOf("2.ome.tif"), Describe("", second), second);
        WriteOme(SlideOf(Name), Describe("", Tissue) + Describe("label", Label) + Describe("", second), Tissue, Label,
            second with { Smaller = [second.Halve()] });

        Extract();

        Assert.Equal((4 + 9, 2), (Bag(Name).Count, Row(Name).Measures.Cuts));
        Assert.Equal(Rows("1.ome.tif").Concat(Rows("2.ome.tif")).Order(), Rows(Name).Order());
        using var slide = SlideOpener.Open(SlideOf(Name));
        Assert.All([Read(slide), Read(slide, 1)], pixels => Assert.Equal(-1, pixels.AsSpan().IndexOf((byte)0)));
        Assert.Equal(FindingCodes.Scenes, Assert.Single(ReadingFindings.OfImages(slide.Info, hasRegions: true)).Code);

        IEnumerable<string> Rows(string file) =>
            Bag(file) is var bag ? Enumerable.Range(0, bag.Count).Select(i => string.Join(' ', bag.Row(i).ToArray())) : [];
    }

    [Theory]
    [InlineData("")]
    [InlineData("PhysicalSizeX='0.5'")]
    [InlineData("PhysicalSizeX='1'")]
    public void A_level_that_is_listed_as_an_image_is_no_scene(string resolution)
    {
        WriteOme(SlideOf(Name), Describe("", Tissue) + Describe("", Tissue.Halve(), resolution), Tissue, Tissue.Halve());

        using var slide = SlideOpener.Open(SlideOf(Name));

        Assert.Equal((Side, 1, 0), (slide.Info.Width, slide.Info.SceneCount, slide.Info.LeftOutImageCount));
    }
}
