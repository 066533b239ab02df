namespace Lamella.Pathology.Tests;

public sealed class RgbJpegTiffTests : FolderTests
{
    [Fact]
    public void An_export_of_QuPath_has_the_colours_of_tissue()
    {
        const int side = 1000;
        using var slide = SlideOpener.Open(SharedData.Require("wsi", "OS-1-detail.ome.tif"));
        Assert.Equal("ome-tiff", slide.Info.Format);
        var pixels = new byte[side * side * 4];
        slide.Read(0, 0, 0, side, side, pixels);

        double Mean(int colour) => Enumerable.Range(0, side * side).Average(i => pixels[(4 * i) + colour]);
        var (blue, green, red) = (Mean(0), Mean(1), Mean(2));

        // Haematoxylin and eosin take green away most, and the glass is nearly white.
        Assert.True(red > green && blue > green && green > 100, $"{red:0} {green:0} {blue:0}");
    }

    [Fact]
    public void An_image_of_one_strip_has_its_colours_too()
    {
        byte[] pink = [220, 120, 180];
        TiffExamples.WriteStrip(PathOf("strip.tif"), pink);

        using var slide = RgbJpegTiff.Open(PathOf("strip.tif"))!;
        var pixel = new byte[4];
        slide.Read(0, 30, 30, 1, 1, pixel);
        Assert.All(pink.Zip([pixel[2], pixel[1], pixel[0]]), p => Assert.InRange(p.Second - p.First, -3, 3));
    }

    [Fact]
    public void Sound_slides_and_what_is_no_TIFF_are_left_to_others()
    {
        Assert.Null(RgbJpegTiff.Open(SharedData.Require("wsi", "CMU-1-Small-Region.svs")));
        var (zoo, pixels) = (new SlideZoo(Folder), new PixelZoo(Folder));
        foreach (var file in new[] { zoo.Good(), zoo.Big(), zoo.HeaderOnly(), zoo.Empty(), zoo.TextAsSvs(), pixels.Jpeg(), pixels.Strips(),
            pixels.SixteenBit() })
            Assert.Null(RgbJpegTiff.Open(file));
    }
}
