using System.Reflection;

namespace Lamella.Pathology.Tests;

public sealed class SlideJudgeTests
{
    private static readonly SlideMeasures Good = new()
    {
        MicronsPerPixel = 0.25,
        WantedMicronsPerPixel = 0.5,
        LongerSide = 100_000,
        Levels = 5,
        LargestLevelStep = 4,
        TissueSquareMillimetres = 80,
        TilesFound = 4000,
        FocusMedian = 500,
        PenShare = 0.01,
        BlackShare = 0.02,
        WhiteShare = 0.3,
        Stain = StainVerdict.HaematoxylinEosin,
    };

    public static TheoryData<string, object, object> Faults => new()
    {
        { FindingCodes.NoResolution, SlideVerdict.Refused, Good with { MicronsPerPixel = null } },
        { FindingCodes.AbsurdResolution, SlideVerdict.Refused, Good with { MicronsPerPixel = 25.4 } },
        { FindingCodes.AbsurdResolution, SlideVerdict.Refused, Good with { MicronsPerPixel = double.NaN } },
        { FindingCodes.AbsurdResolution, SlideVerdict.Refused, Good with { MicronsPerPixel = 0 } },
        { FindingCodes.CoarseResolution, SlideVerdict.Warning, Good with { MicronsPerPixel = 1 } },
        { FindingCodes.CoarseResolution, SlideVerdict.Refused, Good with { MicronsPerPixel = 2 } },
        { FindingCodes.NoPyramid, SlideVerdict.Warning, Good with { Levels = 1, LargestLevelStep = 1 } },
        { FindingCodes.NoPyramid, SlideVerdict.Warning, Good with { LargestLevelStep = 32 } },
        { FindingCodes.NoTissue, SlideVerdict.Refused, Good with { TissueSquareMillimetres = 0, TilesFound = 0 } },
        { FindingCodes.White, SlideVerdict.Refused, Good with { TissueSquareMillimetres = 0, TilesFound = 0, WhiteShare = 1 } },
        { FindingCodes.LittleTissue, SlideVerdict.Warning, Good with { TissueSquareMillimetres = 0.1, TilesFound = 25 } },
        { FindingCodes.NoTile, SlideVerdict.Refused, Good with { TilesFound = 0 } },
        { FindingCodes.FewTiles, SlideVerdict.Warning, Good with { TilesFound = 19 } },
        { FindingCodes.OutOfFocus, SlideVerdict.Warning, Good with { FocusMedian = 30 } },
        { FindingCodes.OutOfFocus, SlideVerdict.Refused, Good with { FocusMedian = 5 } },
        { FindingCodes.Pen, SlideVerdict.Warning, Good with { PenShare = 0.2 } },
        { FindingCodes.Pen, SlideVerdict.Refused, Good with { PenShare = 0.7 } },
        { FindingCodes.Black, SlideVerdict.Warning, Good with { BlackShare = 0.3 } },
        { FindingCodes.Black, SlideVerdict.Refused, Good with { BlackShare = 0.99 } },
        { FindingCodes.GreyScale, SlideVerdict.Refused, Good with { GreyScale = true } },
        { FindingCodes.GreyScale, SlideVerdict.Refused, Good with { Stain = StainVerdict.GreyScale } },
        { FindingCodes.OtherStain, SlideVerdict.Warning, Good with { Stain = StainVerdict.Other } },
    };

    [Fact]
    public void A_good_slide_has_no_finding()
    {
        Assert.Empty(SlideJudge.Judge(Good, new QualityOptions()));
        Assert.Empty(
            SlideJudge.Judge(Good with { Stain = StainVerdict.HaematoxylinEosinSaffron, MicronsPerPixel = 0.55 }, new QualityOptions()));
        Assert.Equal(SlideVerdict.Ok, SlideJudge.Overall([]));
    }

    [Theory]
    [MemberData(nameof(Faults))]
    public void Each_fault_is_one_finding(string code, object verdict, object measures)
    {
        var finding = Assert.Single(SlideJudge.Judge((SlideMeasures)measures, new QualityOptions()));
        Assert.Equal((code, (SlideVerdict)verdict), (finding.Code, finding.Verdict));
        // What was found, and what to do.
        Assert.True(finding.Words.Split(". ").Length >= 2, finding.Words);
        Assert.EndsWith(".", finding.Words);
    }

    [Fact]
    public void The_worst_finding_decides()
    {
        var findings = SlideJudge.Judge(Good with { PenShare = 0.2, MicronsPerPixel = null, TilesFound = 3 }, new QualityOptions());
        Assert.Equal([FindingCodes.NoResolution, FindingCodes.FewTiles, FindingCodes.Pen], findings.Select(finding => finding.Code));
        Assert.Equal(SlideVerdict.Refused, SlideJudge.Overall(findings));
        Assert.Equal(SlideVerdict.Warning, SlideJudge.Overall(findings.Skip(1)));
    }

    [Fact]
    public void A_small_picture_needs_no_pyramid() =>
        Assert.Empty(SlideJudge.Judge(Good with { Levels = 1, LargestLevelStep = 1, LongerSide = 2967 }, new QualityOptions()));

    [Fact]
    public void What_was_not_measured_is_not_found() =>
        Assert.Empty(SlideJudge.Judge(new SlideMeasures { MicronsPerPixel = 0.5 }, new QualityOptions()));

    [Fact]
    public void Every_code_is_in_kebab_case_and_stands_once()
    {
        var codes = typeof(FindingCodes).GetFields(BindingFlags.Public | BindingFlags.Static)
            .Select(field => (string)field.GetRawConstantValue()!).ToArray();
        Assert.Equal(codes.Length, codes.Distinct().Count());
        Assert.All(codes, code => Assert.Matches("^[a-z]+(-[a-z]+)*$", code));
    }
}
