using NetVips;

namespace Lamella.Pathology.Tests;

/// <summary>DICOM slides as converters write them.</summary>
public sealed class ConvertedDicomTests : ExtractionTests
{
    private const string Jpeg = "1.2.840.10008.1.2.4.50", Jpeg2000 = "1.2.840.10008.1.2.4.90";

    private string File => SlideOf("a.dcm");

    [Theory]
    [InlineData("RGB", Enums.ForeignSubsample.On)]
    [InlineData("RGB", Enums.ForeignSubsample.Off)]
    [InlineData("YBR_FULL_422", Enums.ForeignSubsample.On)]
    public void JPEG_with_differences_has_its_colours_whatever_the_tag_says(string tag, Enums.ForeignSubsample subsampling)
    {
        new DicomWriter { Syntax = Jpeg, Colours = tag }
            .Write(File, Encode(240, 240, 240, subsampling), Encode(220, 120, 180, subsampling));

        AssertPixel(20, 5, 220, 120, 180);
    }

    [Theory]
    [InlineData("RGB")]
    [InlineData("YBR_FULL")]
    public void JPEG_with_red_green_and_blue_is_known_by_its_glass(string tag)
    {
        // The encoder stores (255, 200, 255) as the three values (223, 146, 151).
        var tissue = Encode(255, 200, 255, Enums.ForeignSubsample.Off);
        using var stored = Image.NewFromMemory(DicomWriter.Plain(16, 240, 240, 240), 16, 16, 3, Enums.BandFormat.Uchar);
        new DicomWriter { Syntax = Jpeg, Colours = tag }.Write(File, WithoutAdobeMark(stored), tissue);

        AssertPixel(20, 5, 223, 146, 151);
    }

    [Theory]
    [InlineData("YBR_ICT", true, 48, 80, 176)]
    [InlineData("YBR_FULL", true, 48, 80, 176)]
    [InlineData("YBR_ICT", false, 51, 86, 255)]
    [InlineData("YBR_RCT", false, 51, 86, 255)]
    [InlineData("RGB", false, 96, 224, 96)]
    public void JPEG_2000_is_converted_once(string tag, bool decoderConverts, int red, int green, int blue)
    {
        // Without its own conversion, the decoder returns (96, 224, 96) at this pixel.
        var frame = DicomWriter.Gradient();
        frame[frame.AsSpan().IndexOf([(byte)0xFF, (byte)0x52]) + 8] = (byte)(decoderConverts ? 1 : 0);
        new DicomWriter { Syntax = Jpeg2000, Colours = tag, Columns = 1 }.Write(File, frame);

        AssertPixel(3, 5, red, green, blue);
    }

    [Fact]
    public void Frames_in_the_boxes_of_JP2_are_read()
    {
        byte[] frame = [0, 0, 0, 12, .. "jP  \r\n"u8, 0x87, 10, 0, 0, 0, 0, .. "jp2c"u8, .. DicomWriter.Gradient()];
        new DicomWriter { Syntax = Jpeg2000 }.Write(File, frame, frame);

        AssertPixel(16 + 3, 5, 48, 80, 176);
    }

    [Theory]
    [InlineData(5)]
    [InlineData(-5)]
    public void Frames_on_a_shifted_grid_are_where_they_say(int shift)
    {
        new DicomWriter { Syntax = Jpeg2000, Columns = 3, Rows = 3, Places = [(1, 1), (0, 0)], Shift = shift }
            .Write(File, DicomWriter.Gradient(), DicomWriter.Gradient());

        using var slide = SlideOpener.Open(File);
        Assert.Equal(Scenes.Expect(new TiffPage(48, 48, (x, y, colour) => Value(x - shift, y - shift, colour))), Scenes.Read(slide));

        static int Value(int x, int y, int colour) => Math.Min(x, y) >= 0 && x < 32 && x / 16 == y / 16
            ? new[] { 16 * (x % 16), 16 * (y % 16), 200 - (8 * (x % 16)) }[colour] : 255;
    }

    [Theory]
    [InlineData("ISO_IR 100", "C42D3737", "\u00c4-77")]
    [InlineData("ISO_IR 101", "A32D3737", "\u0141-77")]
    [InlineData("ISO_IR 144", "B12D3737", "\u0411-77")]
    [InlineData("ISO_IR 192", "C5812D37", "\u0141-7")]
    [InlineData("", "C5812D37", "\u0141-7")]
    [InlineData("GB18030", "CDF52D37", "\u738b-7")]
    [InlineData("\\ISO 2022 IR 87", "1B24423B331B28422D37", "\u5c71-7")]
    [InlineData("\\ISO 2022 IR 149", "1B242943C8AB2D37", "\ud64d-7")]
    public void Ids_are_read_in_their_character_set(string set, string stored, string id)
    {
        new DicomWriter { CharacterSet = set, PatientId = Convert.FromHexString(stored) }.Write(File, new byte[16 * 16 * 3 * 2]);

        Assert.Equal(["1.2.3", id], SlideOpener.IdsOf(File));
    }

    [Theory]
    [InlineData("", "ImageType is missing")]
    [InlineData(@"ORIGINAL\PRIMARY", "ImageType is missing")]
    [InlineData(@"ORIGINAL\PRIMARY\LABEL\NONE", "only show the label")]
    public void What_may_be_a_label_is_refused_with_the_true_reason_and_leaves_no_picture(string type, string reason)
    {
        new DicomWriter { ImageType = type, Columns = 1 }.Write(File, DicomWriter.Plain(16, 250, 220, 0));

        Extract();

        Assert.Contains(reason, Assert.Single(Row("a.dcm").Findings).Words);
        Assert.Empty(Directory.GetFiles(Store, "*.jpg", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData("LABEL")]
    [InlineData("OVERVIEW")]
    [InlineData("THUMBNAIL")]
    public void A_photo_with_the_shape_of_a_level_is_not_read(string type)
    {
        new DicomWriter { Columns = 1 }.Write(File, DicomWriter.Plain(16, 220, 120, 180));
        new DicomWriter { Columns = 1, Side = 8, ImageType = $@"ORIGINAL\PRIMARY\{type}" }
            .Write(SlideOf("0.dcm"), DicomWriter.Plain(8, 250, 220, 0));

        using var slide = SlideOpener.Open(SlideOf("0.dcm"));
        Assert.Equal(16, Assert.Single(slide.Levels).Width);
    }

    private static byte[] Encode(byte red, byte green, byte blue, Enums.ForeignSubsample subsampling)
    {
        using var image = Image.NewFromMemory(DicomWriter.Plain(16, red, green, blue), 16, 16, 3, Enums.BandFormat.Uchar);
        return image.JpegsaveBuffer(q: 98, subsampleMode: subsampling);
    }

    /// <summary>Gets a JPEG that stores red, green and blue, and does not say so: libvips has such strips at this quality.</summary>
    private byte[] WithoutAdobeMark(Image image)
    {
        using var colour = image.Copy(interpretation: Enums.Interpretation.Srgb);
        colour.Tiffsave(PathOf("rgb.tif"), Enums.ForeignTiffCompression.Jpeg, q: 98);
        using var file = TiffFile.Open(PathOf("rgb.tif"))!;
        var page = file.FindFirstImage()!;
        byte[] jpeg = [.. page.JpegTables[..^2], .. file.Read((long)page.Places[0], (long)page.Lengths[0])[2..]];

        // The colours are named R, G and B in the headers of frame and scan; others number them.
        var (frame, scan) = (jpeg.AsSpan().IndexOf([(byte)0xFF, (byte)0xC0]), jpeg.AsSpan().IndexOf([(byte)0xFF, (byte)0xDA]));
        for (var i = 0; i < 3; i++)
            jpeg[frame + 10 + (3 * i)] = jpeg[scan + 5 + (2 * i)] = (byte)(i + 1);
        Assert.Null(JpegTile.StatesDifferences(jpeg));
        return jpeg;
    }

    private void AssertPixel(int x, int y, params int[] rgb)
    {
        using var slide = SlideOpener.Open(File);
        var pixel = new byte[4];
        slide.Read(0, x, y, 1, 1, pixel);
        Assert.All(rgb.Index(), colour => Assert.InRange(pixel[2 - colour.Index], colour.Item - 2, colour.Item + 2));
    }
}
