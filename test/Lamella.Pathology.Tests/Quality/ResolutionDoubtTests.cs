namespace Lamella.Pathology.Tests;

/// <summary>What a file states about its objective and its colours, and what follows from it.</summary>
public sealed class ResolutionDoubtTests : ExtractionTests
{
    private static readonly TiffPage Page = Scenes.Paint(128, 32, 96);

    [Theory]
    [InlineData(40.0, 0.25, ResolutionSource.Option, null)]
    [InlineData(20.0, 0.46, ResolutionSource.Option, null)]
    [InlineData(40.0, 0.5, ResolutionSource.Option, SlideVerdict.Warning)]
    [InlineData(20.0, 0.25, ResolutionSource.Option, SlideVerdict.Warning)]
    [InlineData(20.0, 0.25, ResolutionSource.Override, SlideVerdict.Ok)]
    [InlineData(20.0, 0.24, ResolutionSource.Vendor, null)]
    [InlineData(40.0, 0.5, ResolutionSource.Vendor, SlideVerdict.Ok)]
    [InlineData(40.0, 2.5, ResolutionSource.Vendor, SlideVerdict.Warning)]
    [InlineData(20.0, 1.27, ResolutionSource.TiffTags, SlideVerdict.Warning)]
    [InlineData(20.0, 0.05, ResolutionSource.TiffTags, SlideVerdict.Warning)]
    [InlineData(null, 0.05, ResolutionSource.TiffTags, SlideVerdict.Warning)]
    [InlineData(null, 0.05, ResolutionSource.Override, null)]
    [InlineData(null, 0.5, ResolutionSource.Option, null)]
    internal void A_resolution_must_fit_the_magnification(double? stated, double used, ResolutionSource source, SlideVerdict? verdict) =>
        Assert.Equal(verdict, ResolutionDoubt.Find(new Resolution(used, used, source), stated)?.Verdict);

    [Theory]
    [InlineData("Aperio Image Library|AppMag = 40|Top = 3", 0, 40.0)]
    [InlineData("Aperio Image Library|AppMag = 40|Top = 3", 64, 40.0)]
    [InlineData("converted|AppMag = 0", 64, null)]
    [InlineData("<OME><Objective NominalMagnification='20.0'/></OME>", 0, 20.0)]
    [InlineData("<OME><Objective NominalMagnification='20'/><Objective NominalMagnification='2'/></OME>", 0, null)]
    public void The_magnification_is_read_from_the_description(string description, int tile, double? magnification)
    {
        TiffWriter.Write(SlideOf("a.tif"), description, Page with { Tile = tile });

        Assert.Equal(magnification, SlideInspection.Of(SlideOf("a.tif"), 0.5).Slide.Measures.Magnification);
    }

    [Theory]
    [InlineData(0.5, FindingCodes.OtherResolution)]
    [InlineData(null, FindingCodes.NoResolution)]
    public void A_slide_without_a_resolution_names_what_its_magnification_suggests(double? given, string code)
    {
        TiffWriter.Write(SlideOf("a.tif"), "scan|AppMag = 40", Page);

        var finding = SlideInspection.Of(SlideOf("a.tif"), given).Slide.Findings.Single(found => found.Code == code);

        Assert.Contains("40x, which usually means about 0.25 um/px", finding.Words);
    }

    [Theory]
    [InlineData(DicomSlide.Format, true)]
    [InlineData("aperio", false)]
    public void A_coarse_slide_may_have_a_wrong_resolution_or_lack_a_file(string format, bool mayLackFile)
    {
        var measures = new SlideMeasures { MicronsPerPixel = 2, WantedMicronsPerPixel = 0.5 };

        var finding = Assert.Single(SlideJudge.Judge(measures, new QualityOptions(), "builtin", format));

        Assert.Contains("If the resolution is wrong", finding.Words);
        Assert.Equal(mayLackFile, finding.Words.Contains("may be missing", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(9, 0, true)]
    [InlineData(0, 9, false)]
    public void Blurred_tiles_may_come_from_a_wrong_resolution(int blurred, int inked, bool isNamed)
    {
        var finding = Assert.Single(SlideJudge.Tiles(new BadTiles(blurred, inked, Fold: 0, LeftOut: 9), tiles: 12));

        Assert.Equal(isNamed, finding.Words.Contains("wrong resolution", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(40, true)]
    [InlineData(null, false)]
    public void A_DICOM_slide_states_its_objective_and_its_profile(int? objective, bool hasProfile)
    {
        var tile = DicomWriter.Plain(16, 200, 100, 150);
        new DicomWriter { Objective = objective }.Write(SlideOf("a.dcm"), tile, tile);

        using var slide = SlideOpener.Open(SlideOf("a.dcm"));

        Assert.Equal((double?)objective, slide.Info.Magnification);
        Assert.Equal(hasProfile, slide.Info.HasColourProfile);
    }

    [Theory]
    [InlineData("a.png", true)]
    [InlineData("a.jpg", true)]
    [InlineData("a.tif", true)]
    [InlineData("a.tif", false)]
    public void A_colour_profile_is_recorded(string file, bool hasProfile)
    {
        using var black = NetVips.Image.Black(128, 128, bands: 3);
        using var picture = black.Copy(interpretation: NetVips.Enums.Interpretation.Srgb);
        var options = new NetVips.VOption();
        if (hasProfile)
            options.Add("profile", "p3");
        if (file == "a.tif")
            options.Add("tile", true);
        picture.WriteToFile(SlideOf(file), options);

        Extract(job => job with { MicronsPerPixel = 0.5 });

        Assert.Equal(hasProfile, Row(file).Measures.HasColourProfile);
    }
}
