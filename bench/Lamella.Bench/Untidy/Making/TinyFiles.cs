using NetVips;

namespace Lamella.Bench;

/// <summary>Gives the content of the smallest files that are slides, features or pictures. No two slides or bags are equal.</summary>
internal sealed class TinyFiles(CohortKind kind, UntidyChance chance)
{
    private const int SlideSide = 256;

    /// <summary>One feature in so many says something about the outcome.</summary>
    private const int ShiftEvery = 16;

    /// <summary>0.5 micrometres a pixel, in TIFF's unit 3.</summary>
    private const int PixelsPerCentimetre = 20_000;

    /// <summary>The description of the common slide, which each copy replaces by a number of the same length.</summary>
    private const string Placeholder = "scan 00000000";

    private static readonly Lazy<byte[]> CommonSlide = new(PaintSlide);
    private static readonly Lazy<byte[]> CommonPicture = new(PaintPicture);

    private int slideCount;

    /// <summary>Gets a small JPEG picture.</summary>
    public static byte[] Picture => CommonPicture.Value;

    /// <summary>Gets the number of features. A single vector is longer than a tile's, so that it still shows its scale.</summary>
    private int Features => kind.TileCount == 1 ? 64 : 16;

    /// <summary>Makes a TIFF file of one tile.</summary>
    public byte[] MakeSlide()
    {
        slideCount++;
        var bytes = CommonSlide.Value.ToArray();
        var place = bytes.AsSpan().IndexOf(Encoding.ASCII.GetBytes(Placeholder));
        Encoding.ASCII.GetBytes($"scan {slideCount:00000000}").CopyTo(bytes, place);
        return bytes;
    }

    /// <summary>Makes a NumPy file from the features of one tile after another.</summary>
    public byte[] MakeBag(IReadOnlyCollection<float> values) => MakeBag(values, Features);

    /// <inheritdoc cref="MakeBag(IReadOnlyCollection{float})"/>
    public static byte[] MakeBag(IReadOnlyCollection<float> values, int features)
    {
        // The header is padded so that the values begin at byte 128.
        var shape = $"({values.Count / features}, {features})";
        var header = $"{{'descr': '<f4', 'fortran_order': False, 'shape': {shape}, }}".PadRight(117) + "\n";
        var bytes = values.SelectMany(BitConverter.GetBytes);
        return [0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. Encoding.ASCII.GetBytes(header), .. bytes];
    }

    /// <summary>Draws normal features.</summary>
    /// <param name="shift">The mean of a few of them.</param>
    public float[] DrawFeatures(double shift)
    {
        var means = Enumerable.Range(0, kind.TileCount * Features).Select(index => index % ShiftEvery == 0 ? shift : 0);
        return [.. means.Select(mean => (float)(mean + chance.Gaussian()))];
    }

    /// <summary>Makes a NumPy file that is empty, all zeros, without numbers, or cut off.</summary>
    public byte[] MakeUnusableBag()
    {
        var sound = DrawFeatures(shift: 0);
        var zeros = new float[sound.Length];
        return chance.Pick(MakeBag([]), MakeBag(zeros), MakeBag(Array.ConvertAll(sound, _ => float.NaN)), MakeBag(sound)[..^Features]);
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
