namespace Lamella.Pathology.Tests;

/// <summary>Tiles that are decoded directly have the pixels, and the errors, of OpenSlide.</summary>
public sealed class DirectJpegSlideTests : FolderTests
{
    [Fact]
    public void Tiles_with_colour_differences_are_read_as_OpenSlide_reads_them() => Compare(new SlideZoo(Folder).ThirdLevels());

    [Fact]
    public void So_are_those_of_Aperio_in_red_green_and_blue() => Compare(SharedData.Require("wsi", "CMU-1-Small-Region.svs"));

    [Fact]
    public void So_are_reduced_levels_whose_scale_is_whole() => Compare(new SlideZoo(Folder).Good(), level: 1);

    [Fact]
    public void Levels_that_OpenSlide_interpolates_are_left_to_it() =>
        Compare(new SlideZoo(Folder).ThirdLevels(), level: 1, isDirect: false);

    [Fact]
    public void A_damaged_tile_is_reported_also_when_others_have_agreed()
    {
        using var slide = Open(new SlideZoo(Folder).DamagedPixels());
        var pixels = new byte[SlideZoo.Width * SlideZoo.Height * 4];
        Assert.Throws<SlideException>(() => slide.Read(0, 0, 0, SlideZoo.Width, SlideZoo.Height, pixels));
    }

    private static void Compare(string path, int level = 0, bool isDirect = true)
    {
        using var direct = Open(path);
        using var library = OpenSlideSlide.Open(path);
        byte[] own = new byte[301 * 223 * 4], theirs = new byte[own.Length];
        for (var y = -7; y < library.Levels[level].Height; y += 250)
        {
            for (var x = -5; x < library.Levels[level].Width; x += 400)
            {
                Assert.Equal(library.Read(level, x, y, 301, 223, theirs), direct.Read(level, x, y, 301, 223, own));
                Assert.True(theirs.AsSpan().SequenceEqual(own), $"at {x}, {y}");
            }
        }

        Assert.Equal(isDirect, direct.IsDirect(level));
    }

    private static DirectJpegSlide Open(string path) => LibTiffReader.IsAvailable
        ? Assert.IsType<DirectJpegSlide>(DirectJpegSlide.Wrap(OpenSlideSlide.Open(path), path))
        : throw new SkipTestException("it takes Linux with libtiff 4.5");
}
