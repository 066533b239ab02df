using NetVips;
using static Lamella.Testing.TiffWriter;

namespace Lamella.Pathology.Tests;

/// <summary>However an OME-TIFF file stores an image, it has the same pixels and resolution.</summary>
public sealed class OmePixelTests : FolderTests
{
    private static readonly TiffPage Page = new(100, 150, (x, y, colour) => (x + (2 * y) + (70 * colour)) % 256) { Tile = 64 };

    private string File => PathOf("a.ome.tif");

    [Theory]
    [InlineData(64, false, false)]
    [InlineData(64, true, false)]
    [InlineData(0, false, false)]
    [InlineData(0, false, true)]
    [InlineData(0, true, true)]
    public void Tiles_strips_and_planes_give_the_same_pixels(int tile, bool hasPlanes, bool isPlain)
    {
        WriteOme(File, Describe("", Page),
            Page with { Tile = tile, HasPlanes = hasPlanes, Compression = isPlain ? (1, bytes => bytes) : Page.Compression });

        AssertIsPage();
    }

    [Theory]
    [InlineData(Enums.ForeignTiffCompression.Lzw, true)]
    [InlineData(Enums.ForeignTiffCompression.Lzw, false)]
    [InlineData(Enums.ForeignTiffCompression.Packbits, true)]
    [InlineData(Enums.ForeignTiffCompression.Deflate, false)]
    public void What_another_writer_compresses_is_read(Enums.ForeignTiffCompression compression, bool isTiled)
    {
        using var raw = Image.NewFromMemory(Scenes.Expect(Page).Chunk(4).SelectMany(p => new[] { p[2], p[1], p[0] }).ToArray(), Page.Width,
            Page.Height, 3, Enums.BandFormat.Uchar);
        using var image = raw.Mutate(m => m.Set(GValue.GStrType, "image-description", $"<OME>{Describe("", Page)}</OME>"));
        image.Tiffsave(File, compression, tile: isTiled, tileWidth: 32, tileHeight: 32, pyramid: isTiled, bigtiff: isTiled);

        Assert.Equal(isTiled, AssertIsPage() > 1);
    }

    [Theory]
    [InlineData(16, "")]
    [InlineData(12, "")]
    [InlineData(14, "SignificantBits='16'")]
    [InlineData(16, "SignificantBits='12'")]
    [InlineData(14, "SignificantBits='14'")]
    [InlineData(12, "SignificantBits='12'")]
    [InlineData(8, "SignificantBits='8'")]
    public void Values_are_scaled_by_their_significant_bits(int bits, string stated)
    {
        WriteOme(File, Describe("", Page, stated), Page with { Bits = 16, Value = (x, y, c) => Page.Value(x, y, c) << (bits - 8) });

        AssertIsPage();
    }

    [Theory]
    [InlineData("", "012")]
    [InlineData("<Channel Name='Blue'/><Channel Name='Green'/><Channel Name='Red'/>", "210")]
    [InlineData("<Channel Color='16711935'/><Channel Color='-16776961'/><Channel Color='65535'/>", "102")]
    [InlineData("<TiffData IFD='2'/><TiffData IFD='0' FirstC='1'/><TiffData IFD='1' FirstC='2'/>", "120")]
    public void Colours_on_separate_pages_are_joined_at_each_level(string channels, string order)
    {
        WriteOme(File, Describe("", Page, inner: channels),
            [.. order.Select(colour => Page.Channel(colour - '0')).Select(page => page with { Smaller = [page.Halve()] })]);

        Assert.Equal(2, AssertIsPage());
        using var slide = SlideOpener.Open(File);
        Assert.Equal(Scenes.Expect(Page.Halve()), Scenes.Read(slide, 1));
    }

    [Fact]
    public void Of_several_depths_the_middle_is_read()
    {
        var blurred = Page.Channel(0) with { Value = (_, _, _) => 9 };
        WriteOme(File, Describe("", Page, "SizeZ='3' DimensionOrder='XYZCT'"),
            [.. Enumerable.Range(0, 9).Select(i => i % 3 == 1 ? Page.Channel(i / 3) : blurred)]);

        AssertIsPage();
    }

    [Theory]
    [InlineData(33003)]
    [InlineData(33005)]
    [InlineData(34712)]
    public void JPEG_2000_is_decoded(int compression)
    {
        var page = new TiffPage(16, 16, (x, y, colour) => new[] { 16 * x, 16 * y, 200 - (8 * x) }[colour]) { Tile = 16 };
        WriteOme(File, Describe("", page), page with { Compression = (compression, _ => DicomWriter.Gradient()) });

        using var slide = SlideOpener.Open(File);
        Assert.Equal(Scenes.Expect(page), Scenes.Read(slide));
    }

    [Theory]
    [InlineData("0.5", "\u00b5m")]
    [InlineData("0,5", "\u00c2\u00b5m")]
    [InlineData("500", "nm")]
    [InlineData("5E-4", "mm")]
    [InlineData("0.00005", "cm")]
    public void The_size_of_a_pixel_is_read_in_its_unit(string size, string unit)
    {
        WriteOme(File, Describe("", Page, $"PhysicalSizeX='{size}' PhysicalSizeXUnit='{unit}' PhysicalSizeY='0.5'"),
            Page with { Tile = 0 });

        using var slide = SlideOpener.Open(File);
        Assert.Equal(0.5, slide.Info.Resolution!.X, 1e-12);
    }

    [Theory]
    [InlineData("<Channel Name='DAPI'/><Channel Name='CD3'/><Channel Name='CD8'/>", 3, "fluorescence")]
    [InlineData("", 2, "2 channels")]
    [InlineData("<TiffData IFD='0' PlaneCount='1'/><TiffData FirstC='1'><UUID>other</UUID></TiffData>", 3, "other files")]
    public void What_is_no_picture_in_colour_is_refused_with_its_reason(string inner, int channels, string reason)
    {
        WriteOme(File, Describe("", Page, inner: inner, channels: channels), [.. Enumerable.Range(0, channels).Select(Page.Channel)]);

        var finding = Assert.Throws<SlideException>(() => SlideOpener.Open(File)).Finding;
        Assert.Equal(FindingCodes.FormatUnsupported, finding.Code);
        Assert.Contains(reason, finding.Words);
    }

    /// <returns>The number of levels.</returns>
    private int AssertIsPage()
    {
        using var slide = SlideOpener.Open(File);
        Assert.Equal(OmeTiff.Format, slide.Info.Format);
        Assert.Equal(Scenes.Expect(Page), Scenes.Read(slide));
        return slide.Levels.Count;
    }
}
