using static Lamella.Testing.TiffWriter;

namespace Lamella.Pathology.Tests;

public sealed class ReadingFindingsTests : ExtractionTests
{
    [Fact]
    public void Unequal_pixels_give_the_bag_of_square_ones_whatever_is_set_for_other_slides()
    {
        var wide = Scenes.Tissue with { Width = 2 * Scenes.Side, Value = (x, y, colour) => Scenes.Tissue.Value(x / 2, y, colour) };
        WriteOme(SlideOf("wide.tif"), Describe("", wide, "PhysicalSizeX='0.25' PhysicalSizeY='0.5'"), wide);
        WriteOme(SlideOf("square.tif"), Describe("", Scenes.Tissue), Scenes.Tissue);

        Extract(job => job with { MicronsPerPixel = 0.25 });

        Assert.Equal(Bag("square.tif").Features, Bag("wide.tif").Features);
        Assert.Equal(Row("square.tif").Measures.TissueSquareMillimetres!.Value,
            Row("wide.tif").Measures.TissueSquareMillimetres!.Value, 0.002);
        Assert.Contains("0.25 x 0.5", Row("wide.tif").Findings.Single(f => f.Code == FindingCodes.UnequalPixels).Words);
    }

    [Theory]
    [InlineData("", 0.5, null)]
    [InlineData("PhysicalSizeX='0.499'", 0.499, null)]
    [InlineData("PhysicalSizeX='0.4'", 0.4, SlideVerdict.Ok)]
    [InlineData("PhysicalSizeX='500'", 0.5, SlideVerdict.Warning)]
    internal void A_stated_resolution_that_differs_from_the_option_is_named(string stated, double used, SlideVerdict? verdict)
    {
        var page = Scenes.Paint(64, 16, 48);
        WriteOme(SlideOf("a.tif"), Describe("", page, stated), page);

        var slide = Assert.Single(Scan(job => job with { MicronsPerPixel = 0.5 }).Slides);

        Assert.Equal((used, verdict),
            (slide.Measures.MicronsPerPixel, slide.Findings.SingleOrDefault(f => f.Code == FindingCodes.OtherResolution)?.Verdict));
    }
}
