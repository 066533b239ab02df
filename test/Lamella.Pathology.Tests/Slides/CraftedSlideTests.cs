using System.Buffers.Binary;
using NetVips;

namespace Lamella.Pathology.Tests;

/// <summary>Files made to stop a program or to use up its memory. Each is a damaged slide, and the others go on.</summary>
public sealed class CraftedSlideTests : ExtractionTests
{
    private const string Jpeg2000 = "1.2.840.10008.1.2.4.90", Jpeg = "1.2.840.10008.1.2.4.50";
    private const int Claimed = 12_000, TileSide = 16;

    [Theory]
    [InlineData(-5, 1, 1)]
    [InlineData(int.MaxValue, 1, 1)]
    [InlineData(1, int.MaxValue, 4)]
    public void A_slide_with_impossible_numbers_is_damaged_and_the_others_get_their_bags(int frames, int tilesOnSide, int depths)
    {
        var good = Path.GetFileName(new SlideZoo(Slides).Good());
        new DicomWriter { Side = 1, ClaimedFrames = frames, Columns = tilesOnSide, Rows = tilesOnSide, FocalPlanes = depths }
            .Write(SlideOf("crafted.dcm"), new byte[3]);

        Assert.Equal(FindingCodes.Damaged, Assert.Single(Scan().Slides.Single(s => s.File == "crafted.dcm").Findings).Code);
        Assert.Equal((1, 1), Extract() is var summary ? (summary.Made, summary.Refused) : default);
        Assert.NotEqual(0, Bag(good).Count);
    }

    [Fact]
    public void Lists_in_items_that_claim_to_be_shorter_are_read_once()
    {
        const int levels = 12;
        // An item of 12 bytes with a list of undefined length, which holds the next such item.
        byte[] level = [0xFE, 0xFF, 0x00, 0xE0, 12, 0, 0, 0, 0x11, 0, 1, 0, (byte)'S', (byte)'Q', 0, 0, 0xFF, 0xFF, 0xFF, 0xFF];
        using var file = new CountingStream([.. level[8..], .. Enumerable.Repeat(level, levels).SelectMany(b => b)]);

        new DicomParser(file).Read(new DicomDataSet(), DicomTag.Pixels);

        Assert.InRange(file.BytesRead, 1, file.Length);
    }

    [Fact]
    public void A_tile_that_claims_to_be_larger_than_the_slide_says_is_not_decoded()
    {
        // Width and height of the image, and of its only part.
        var large = DicomWriter.Gradient();
        foreach (var at in new[] { 8, 12, 24, 28 })
            BinaryPrimitives.WriteInt32BigEndian(large.AsSpan(at), Claimed);
        AssertTooLarge(Jpeg2000, large);

        using var image = Image.Black(TileSide, TileSide, bands: 3);
        var jpeg = image.JpegsaveBuffer();
        var frame = jpeg.AsSpan().IndexOf([(byte)0xFF, (byte)0xC0]);
        BinaryPrimitives.WriteInt16BigEndian(jpeg.AsSpan(frame + 5), Claimed);
        BinaryPrimitives.WriteInt16BigEndian(jpeg.AsSpan(frame + 7), Claimed);
        AssertTooLarge(Jpeg, jpeg);
    }

    /// <summary>Lists of tiles (324), and a tag that nobody needs.</summary>
    [Theory]
    [InlineData(324)]
    [InlineData(50_000)]
    public void Many_tags_that_point_to_the_same_bytes_take_no_more_memory_than_one(ushort tag)
    {
        const int tags = 4096, bytes = 100_000;
        using (var file = new BinaryWriter(File.Create(PathOf("tags.tif"))))
        {
            file.Write([(byte)'I', (byte)'I', 42, 0, 8, 0, 0, 0]);
            file.Write((ushort)tags);
            for (var i = 0; i < tags; i++)
            {
                file.Write(tag);
                file.Write((ushort)3);
                file.Write(bytes / sizeof(ushort));
                file.Write(8);
            }

            file.Write(new byte[bytes]);
        }

        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Null(RgbJpegTiff.Open(PathOf("tags.tif")));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100 * bytes);
    }

    [Fact]
    public void A_file_cannot_write_to_the_terminal()
    {
        const string colour = "\e[31mCANARY\r\n";
        new DicomWriter { Syntax = "1.2.9" + colour }.Write(SlideOf("a.dcm"), new byte[TileSide * TileSide * 3], new byte[10]);

        Assert.DoesNotContain("CANARY", Assert.Throws<SlideException>(() => SlideOpener.Open(SlideOf("a.dcm"))).Message);
        foreach (var text in new[] { SlideException.Damaged(colour).Message, SlideException.Damaged(colour).Finding.Words,
            new IdentifyingInfo(IdentifyingKind.FreeText, colour).Where })
            Assert.DoesNotContain(text, char.IsControl);
    }

    [Fact]
    public void Whatever_bytes_are_changed_each_slide_has_a_verdict()
    {
        const int copies = 300, changes = 4;
        new DicomWriter { Syntax = Jpeg2000, HasTable = true, Places = [(0, 0), (1, 0)] }.Write(PathOf("whole.dcm"),
            DicomWriter.Gradient(), DicomWriter.Gradient());
        TiffExamples.WriteStrip(PathOf("whole.tif"), [220, 120, 180]);
        var random = new RandomStream(1, "slides", "bytes", 0);
        foreach (var (whole, head) in new[] { ("whole.dcm", 132), ("whole.tif", 4) })
        {
            for (var i = 0; i < copies; i++)
            {
                var bytes = File.ReadAllBytes(PathOf(whole));
                for (var change = 0; change < changes; change++)
                    bytes[head + random.NextInt(bytes.Length - head)] = (byte)random.NextInt(256);
                Directory.CreateDirectory(SlideOf($"{i}"));
                File.WriteAllBytes(SlideOf($"{i}", whole), bytes);
            }
        }

        var slides = Scan(job => job with { Retry = new ShareRetryOptions { MaxAttempts = 1 } }).Slides;

        Assert.Equal(2 * copies, slides.Count);
        Assert.InRange(slides.Count(slide => slide.Format == "dicom"), 1, copies - 1);
        Assert.InRange(slides.Count(slide => slide.Format == "ome-tiff"), 1, copies - 1);
    }

    private void AssertTooLarge(string syntax, byte[] tile)
    {
        new DicomWriter { Syntax = syntax, Columns = 1 }.Write(SlideOf("a.dcm"), tile);
        using var slide = SlideOpener.Open(SlideOf("a.dcm"));
        var fault = Assert.Throws<SlideException>(() => slide.Read(0, 0, 0, 1, 1, new byte[4]));
        Assert.Equal(SlideException.TileTooLarge().Message, fault.Message);
        File.Delete(SlideOf("a.dcm"));
    }

    private sealed class CountingStream(byte[] bytes) : MemoryStream(bytes)
    {
        public long BytesRead { get; private set; }

        public override int Read(Span<byte> buffer)
        {
            var read = base.Read(buffer);
            BytesRead += read;
            return read;
        }
    }
}
