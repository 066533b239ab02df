namespace Lamella.Pathology.Tests;

/// <summary>Odd slides, each with its verdict.</summary>
public sealed class SlideZooTests : ExtractionTests
{
    private readonly SlideZoo zoo;
    private readonly PixelZoo pixels;

    public SlideZooTests() => (zoo, pixels) = (new SlideZoo(Slides), new PixelZoo(Slides));

    public static TheoryData<string, object, string?> Zoo => new()
    {
        { "good", SlideVerdict.Warning, FindingCodes.FewTiles },
        { "one level", SlideVerdict.Warning, FindingCodes.FewTiles },
        { "thirds", SlideVerdict.Warning, FindingCodes.FewTiles },
        { "no mpp", SlideVerdict.Refused, FindingCodes.NoResolution },
        { "absurd mpp", SlideVerdict.Refused, FindingCodes.AbsurdResolution },
        { "truncated", SlideVerdict.Refused, FindingCodes.Damaged },
        { "truncated late", SlideVerdict.Refused, FindingCodes.Damaged },
        { "damaged pixels", SlideVerdict.Refused, FindingCodes.Damaged },
        { "header only", SlideVerdict.Refused, FindingCodes.Unreadable },
        { "text as svs", SlideVerdict.Refused, FindingCodes.Unreadable },
        { "empty", SlideVerdict.Refused, FindingCodes.Unreadable },
        { "mrxs alone", SlideVerdict.Refused, FindingCodes.Unreadable },
        { "mrxs without parts", SlideVerdict.Refused, FindingCodes.Damaged },
        { "black lowest level", SlideVerdict.Warning, FindingCodes.BrokenPyramid },
        { "all background", SlideVerdict.Refused, FindingCodes.NoTissue },
        { "strip without a tile", SlideVerdict.Refused, FindingCodes.NoTile },
        { "tissue smaller than a tile", SlideVerdict.Refused, FindingCodes.NoTile },
        { "grey", SlideVerdict.Refused, FindingCodes.GreyScale },
        { "16 bits", SlideVerdict.Warning, FindingCodes.FewTiles },
        { "rgba", SlideVerdict.Warning, FindingCodes.FewTiles },
        { "cmyk jpeg", SlideVerdict.Warning, FindingCodes.FewTiles },
        { "cmyk tiff", SlideVerdict.Warning, FindingCodes.FewTiles },
        { "jpeg", SlideVerdict.Warning, FindingCodes.FewTiles },
        { "strips", SlideVerdict.Warning, FindingCodes.FewTiles },
        { "name in file name", SlideVerdict.Warning, FindingCodes.NameInFileName },
        { "spaces, accents, brackets", SlideVerdict.Warning, FindingCodes.FewTiles },
    };

    [Theory]
    [MemberData(nameof(Zoo))]
    public void Every_slide_has_its_verdict(string kind, object verdict, string? code)
    {
        var file = Path.GetRelativePath(Slides, Make(kind));
        // Pictures say no resolution a scanner has; the tables of hospitals do.
        File.WriteAllText(PathOf("overrides.csv"),
            "slide,mpp\nplain.jpg,0.5\ncmyk.jpg,0.5\nstrips.tif,0.5\ngrey.tif,0.5\nsixteen-bit.tif,0.5\nrgba.tif,0.5\ncmyk.tif,0.5\n");

        var slide = Scan(job => job with { Overrides = OverrideTable.Read(PathOf("overrides.csv")) })
            .Slides.Single(s => s.File == file);

        Assert.True(slide.Verdict.Equals(verdict), Words(slide));
        Assert.True(code is null || slide.Findings.Any(finding => finding.Code == code), Words(slide));
        Assert.Equal(verdict is SlideVerdict.Refused, slide.Tiles == 0);
    }

    [Fact]
    public void A_black_region_is_no_tissue_and_the_rest_is()
    {
        zoo.BlackRegion();
        zoo.Good();
        Extract();

        var (whole, holed) = (Bag("good.tif"), Bag("black-region.tif"));
        Assert.InRange(holed.Count, 1, whole.Count - 1);
        // The lost block is the one from (512, 512) to (768, 768).
        Assert.DoesNotContain(Enumerable.Range(0, holed.Count),
            i => (holed.Coordinates![2 * i], holed.Coordinates[(2 * i) + 1]) == (448, 448));
    }

    [Fact]
    public void A_black_level_is_not_read()
    {
        zoo.BlackLowestLevel();
        zoo.Good();
        Extract();

        Assert.Equal(Bag("good.tif").Coordinates, Bag(Path.GetFileName(zoo.BlackLowestLevel())).Coordinates);
    }

    [Fact]
    public void Two_cuts_are_told_apart()
    {
        PyramidWriter.Write(SlideOf("two.tif"), 6000, 2000, new TwoCuts(),
            new PyramidOptions { MicronsPerPixel = 0.5 });

        Assert.Equal(2, Assert.Single(Scan().Slides).Measures.Cuts);
    }

    [Fact]
    public void Links_are_followed_once_and_hidden_files_are_left_out()
    {
        zoo.Good();
        Directory.CreateDirectory(SlideOf("year"));
        Directory.CreateSymbolicLink(SlideOf("year", "up"), Slides);
        File.Copy(SlideOf("good.tif"), SlideOf(".hidden.tif"));
        File.WriteAllText(SlideOf("notes.txt"), "");

        var scan = Scan();

        Assert.Equal(["good.tif"], scan.Slides.Select(slide => slide.File));
        Assert.Equal(1, scan.OtherFiles);
    }

    /// <summary>Real slides and the fixtures beside them.</summary>
    [Theory]
    [InlineData("CMU-1-Small-Region.svs", SlideVerdict.Ok, "")]
    [InlineData("OS-1-detail.ome.tif", SlideVerdict.Warning, FindingCodes.LittleTissue)]
    [InlineData("broken.svs", SlideVerdict.Refused, FindingCodes.Unreadable)]
    [InlineData("highdicom/seg_image_sm_dots.dcm", SlideVerdict.Refused, FindingCodes.FormatUnsupported)]
    [InlineData("highdicom/sm_annotations.dcm", SlideVerdict.Refused, FindingCodes.FormatUnsupported)]
    [InlineData("highdicom/sm_image.dcm", SlideVerdict.Refused, FindingCodes.NoTissue)]
    [InlineData("highdicom/sm_image_control.dcm", SlideVerdict.Refused, FindingCodes.NoTissue)]
    [InlineData("openslide_fixtures/boxes.tiff", SlideVerdict.Refused, FindingCodes.AbsurdResolution)]
    [InlineData("openslide_fixtures/boxes_0.dcm", SlideVerdict.Refused, FindingCodes.NoTissue)]
    [InlineData("openslide_fixtures/boxes_1.dcm", SlideVerdict.Refused, FindingCodes.FormatUnsupported)]
    [InlineData("openslide_fixtures/small.svs", SlideVerdict.Refused, FindingCodes.NoTissue)]
    [InlineData("openslide_fixtures/unopenable.tiff", SlideVerdict.Refused, FindingCodes.Damaged)]
    [InlineData("openslide_fixtures/unreadable.svs", SlideVerdict.Refused, FindingCodes.Damaged)]
    internal void Files_from_elsewhere_have_their_verdicts(string file, SlideVerdict verdict, string code)
    {
        var path = SharedData.Require(["wsi", .. file.Split('/')]);
        File.Copy(path, SlideOf(Path.GetFileName(path)));

        var slide = Assert.Single(Scan().Slides);

        Assert.True(slide.Verdict.Equals(verdict), Words(slide));
        Assert.Equal(code, slide.Findings.Count == 0 ? "" : slide.Findings[0].Code);
    }

    private string Make(string kind) => kind switch
    {
        "good" => zoo.Good(),
        "one level" => zoo.OneLevel(),
        "thirds" => zoo.ThirdLevels(),
        "no mpp" => zoo.WithoutResolution(),
        "absurd mpp" => zoo.AbsurdResolution(),
        "truncated" => zoo.Truncated(),
        "truncated late" => zoo.Truncated(0.97),
        "damaged pixels" => zoo.DamagedPixels(),
        "header only" => zoo.HeaderOnly(),
        "text as svs" => zoo.TextAsSvs(),
        "empty" => zoo.Empty(),
        "mrxs alone" => Mirax(parts: false),
        "mrxs without parts" => Mirax(parts: true),
        "black lowest level" => zoo.BlackLowestLevel(),
        "all background" => zoo.AllBackground(),
        "strip without a tile" => Write("strip.tif", new PlainTissue(300, 100, 100, 1000)),
        "tissue smaller than a tile" => Write("small.tif", new PlainTissue(700, 500, 120, 120)),
        "grey" => pixels.Grey(),
        "16 bits" => pixels.SixteenBit(),
        "rgba" => pixels.Rgba(),
        "cmyk jpeg" => pixels.CmykJpeg(),
        "cmyk tiff" => pixels.CmykTiff(),
        "jpeg" => pixels.Jpeg(),
        "strips" => pixels.Strips(),
        "name in file name" => zoo.Good("Dupont_Marie 1956.tif"),
        _ => zoo.Good("h\u00f4pital n\u00b0 3 [1] {x}.tif"),
    };

    private string Write(string name, IRegionPainter painter)
    {
        var path = SlideOf(name);
        PyramidWriter.Write(path, SlideZoo.Width, SlideZoo.Height, painter, new PyramidOptions { MicronsPerPixel = 0.5 });
        return path;
    }

    /// <summary>A MIRAX slide's own file, and perhaps a folder whose index names data that are not there.</summary>
    private string Mirax(bool parts)
    {
        var path = SlideOf("case.mrxs");
        File.WriteAllBytes(path, new byte[2000]);
        if (parts)
        {
            Directory.CreateDirectory(SlideOf("case"));
            File.WriteAllText(SlideOf("case", "Slidedat.ini"),
                "[GENERAL]\nSLIDE_VERSION = 01.02\nSLIDE_ID = 1\nIMAGENUMBER_X = 2\nIMAGENUMBER_Y = 2\n");
        }

        return path;
    }

    private static string Words(ScannedSlide slide) => $"{slide.File}: {slide.Verdict}, "
        + $"{string.Join("; ", slide.Findings.Select(finding => $"{finding.Code} ({finding.Words})"))}, {slide.Tiles} tiles";

    private sealed class TwoCuts : IRegionPainter
    {
        private readonly PlainTissue left = new(400, 400, 1200, 1200), right = new(4000, 400, 1200, 1200);

        public (byte Red, byte Green, byte Blue) Ground => left.Ground;

        public bool Paint(int x, int y, int side, Span<byte> rgb) => left.Paint(x, y, side, rgb) | right.Paint(x, y, side, rgb);
    }
}
