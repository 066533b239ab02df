using NetVips;

namespace Lamella.Bench;

/// <summary>Gives the content of the smallest files that are slides, features or pictures. No two slides or bags are equal.</summary>
internal sealed class TinyFiles(ulong seed)
{
    private const int Tiles = 8, Features = 16, SlideSide = 256;

    /// <summary>0.5 micrometres a pixel, in TIFF's unit 3.</summary>
    private const int PixelsPerCentimetre = 20_000;

    /// <summary>The description of the common slide, which each copy replaces by a number of the same length.</summary>
    private const string Placeholder = "scan 00000000";

    private static readonly Lazy<byte[]> CommonSlide = new(PaintSlide);
    private static readonly Lazy<byte[]> CommonPicture = new(PaintPicture);

    private readonly UntidyChance chance = new(seed, "content");
    private int slideCount;

    /// <summary>Gets a small JPEG picture.</summary>
    public static byte[] Picture => CommonPicture.Value;

    /// <summary>Makes a TIFF file of one tile.</summary>
    public byte[] MakeSlide()
    {
        slideCount++;
        var bytes = CommonSlide.Value.ToArray();
        var place = bytes.AsSpan().IndexOf(Encoding.ASCII.GetBytes(Placeholder));
        Encoding.ASCII.GetBytes($"scan {slideCount:00000000}").CopyTo(bytes, place);
        return bytes;
    }

    /// <summary>Makes a NumPy file of normal features.</summary>
    public byte[] MakeBag(double scale)
    {
        // The header is padded so that the values begin at byte 128.
        var header = $"{{'descr': '<f4', 'fortran_order': False, 'shape': ({Tiles}, {Features}), }}".PadRight(117) + "\n";
        var values = Enumerable.Range(0, Tiles * Features).SelectMany(_ => BitConverter.GetBytes((float)(scale * chance.Gaussian())));
        return [0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. Encoding.ASCII.GetBytes(header), .. values];
    }

    /// <summary>Makes bytes that no reader knows.</summary>
    public byte[] MakeOther() => Encoding.ASCII.GetBytes($"Not readable: {chance.Between(0, 1_000_000)}\n");

    private static byte[] PaintSlide()
    {
        int[] pink = [215, 140, 190];
        var page = new TiffPage(SlideSide, SlideSide, (_, _, colour) => pink[colour]) { Resolution = (PixelsPerCentimetre, 3) };
        using var folder = new TemporaryFolder();
        TiffWriter.Write(folder.File("slide.tif"), Placeholder, page);
        return File.ReadAllBytes(folder.File("slide.tif"));
    }

    private static byte[] PaintPicture()
    {
        using var picture = Image.Black(96, 64, bands: 3);
        return picture.JpegsaveBuffer();
    }
}
