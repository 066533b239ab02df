using NetVips;
using static Lamella.Pathology.Tests.Scenes;
using static Lamella.Testing.TiffWriter;

namespace Lamella.Pathology.Tests;

/// <summary>TIFF files without a vendor's or OME's metadata, as people save them.</summary>
public sealed class PlainTiffTests : FolderTests
{
    private static readonly TiffPage Page = Paint(128, 32, 96) with { Tile = 64, Resolution = (20_000, 3) };
    private static readonly TiffPage Photo = Label with { Width = 64, Height = 64, Tile = 64 };

    private string File => PathOf("a.tif");

    [Theory]
    [InlineData("label", 0)]
    [InlineData("Scanner 3\nmacro 64x64", 0)]
    [InlineData("label of case A7", 1)]
    [InlineData("", 1)]
    public void A_photo_on_the_first_page_is_not_read(string description, int leftOut)
    {
        Write(File, description, Photo, Page);

        Assert.Equal(leftOut, AssertIsPage().LeftOutImageCount);
    }

    [Fact]
    public void A_label_that_is_marked_as_a_smaller_copy_is_no_level()
    {
        Write(File, "", Page, Photo with { IsReduced = true, Description = "label" });

        using var slide = SlideOpener.Open(File);
        Assert.Equal((1, IdentifyingKind.LabelImage), (slide.Levels.Count, slide.Identifying[0].Kind));
    }

    [Theory]
    [InlineData("Ki67 label index")]
    [InlineData("barcode=1234")]
    public void A_word_in_the_description_of_the_only_image_makes_no_photo(string description)
    {
        Write(File, description, Page, Page.Halve() with { Description = description });

        Assert.Equal(0, AssertIsPage().LeftOutImageCount);
    }

    [Fact]
    public void A_further_page_is_counted_or_read_on_request()
    {
        Write(File, "", Page, Page.Halve(), Page);

        Assert.Equal(1, AssertIsPage().LeftOutImageCount);
        using var all = SlideOpener.Open(File, hasAllScenes: true);
        Assert.Equal((2, 0), (all.Info.SceneCount, all.Info.LeftOutImageCount));
    }

    [Theory]
    [InlineData("unit=um", false)]
    [InlineData("channels=3\nunit=\\u00B5m", true)]
    public void ImageJ_states_its_unit_and_channels_in_the_description(string lines, bool isComposite)
    {
        var page = Page with { Tile = 0, Resolution = (2, 1) };
        Write(File, $"ImageJ=1.54f\n{lines}\n", isComposite ? [page.Channel(0), page.Channel(1), page.Channel(2)] : [page]);

        Assert.Equal(0, AssertIsPage().LeftOutImageCount);
    }

    [Fact]
    public void Twelve_bits_of_sixteen_are_scaled()
    {
        Write(File, "", Page with { Bits = 16, Value = (x, y, colour) => Page.Value(x, y, colour) << 4 });

        AssertIsPage();
    }

    [Fact]
    public void Omitted_tiles_are_white()
    {
        var page = Page with { Value = (x, y, colour) => x < 64 ? 255 : Page.Value(x, y, colour) };
        Write(File, "", page with { Compression = (1, tile => tile.All(value => value == 255) ? [] : tile) });

        using var slide = SlideOpener.Open(File);
        Assert.Equal(Expect(page), Read(slide));
    }

    [Fact]
    public void JPEG_2000_whose_colours_were_converted_twice_has_grey_glass_and_no_discoloured_level()
    {
        // 16 x 16 pixels of 240, 128, 128, with the encoder's own conversion.
        var tile = Convert.FromBase64String("/0//UQAvAAAAAAAQAAAAEAAAAAAAAAAAAAAAEAAAABAAAAAAAAAAAAADBwEBBwEBBwEB/1IADAAAAAEBAAQEAAH/XA"
            + "AEQED/kAAKAAAAAAA3AAH/k8PnIhQAXK/fHLK8AAAAAGEhL/9/gM+0RBQAXK/fHLK8AAAAAGEhL/9//9k=");
        var glass = new TiffPage(16, 16, (_, _, _) => 240) { Tile = 16 };
        Write(File, "", glass with { Compression = (33004, _ => tile) },
            glass.Halve() with { IsReduced = true, Value = (_, _, _) => 160 });

        using var slide = SlideOpener.Open(File);
        Assert.Equal(Expect(glass), Read(slide));
        Assert.Single(slide.Levels);
    }

    [Fact]
    public void Inks_without_a_profile_are_the_lack_of_their_colours()
    {
        using var raw = Image.NewFromMemory(new byte[] { 30, 115, 65, 0, 0, 255, 0, 55 }, 2, 1, 4, Enums.BandFormat.Uchar);
        using var inks = raw.Copy(interpretation: Enums.Interpretation.Cmyk);
        inks.Tiffsave(File);

        using var slide = SlideOpener.Open(File);
        Assert.Equal([190, 140, 225, 255, 200, 0, 200, 255], Read(slide));
        Assert.Equal(FindingCodes.PrintColours, Assert.Single(ReadingFindings.OfColours(slide.Info)).Code);
    }

    private SlideInfo AssertIsPage()
    {
        using var slide = SlideOpener.Open(File);
        Assert.Equal(Expect(Page), Read(slide));
        Assert.Equal(0.5, slide.Info.Resolution!.Mean, 1e-9);
        return slide.Info;
    }
}
