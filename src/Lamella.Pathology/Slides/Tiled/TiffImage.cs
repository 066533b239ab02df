using System.Text.Unicode;

namespace Lamella.Pathology;

/// <summary>An image of a TIFF file, by its tags.</summary>
/// <param name="numbers">Numbers by tag.</param>
/// <param name="texts">Bytes and texts by tag.</param>
internal sealed class TiffImage(Dictionary<int, double[]> numbers, Dictionary<int, byte[]> texts)
{
    private const int Plain = 1, Lzw = 5, Jpeg = 7, Deflate = 8, PackBits = 32773, OldDeflate = 32946;
    private const int Grey = 1, Rgb = 2, Differences = 6;

    /// <summary>Pixels of the largest photo of a label or a whole slide.</summary>
    private const long MaxPhotoPixels = 1 << 25;

    public long Width => Number(256);

    public long Height => Number(257);

    public long Pixels => Width * Height;

    /// <summary>Gets whether the image is small enough to be a photo of the label or the whole slide.</summary>
    public bool HasPhotoSize => Pixels <= MaxPhotoPixels;

    /// <summary>Gets the width of a tile; strips are as wide as the image.</summary>
    public int TileWidth => (int)(Number(322) is > 0 and var width ? width : Width);

    public int TileHeight => (int)(Number(323) is > 0 and var height ? height
        : Number(278) is > 0 and var rows ? Math.Min(rows, Height) : Height);

    /// <summary>Gets where the tiles are, or the strips of an image without tiles.</summary>
    public double[] Places => numbers.GetValueOrDefault(324) ?? numbers.GetValueOrDefault(273) ?? [];

    public double[] Lengths => numbers.GetValueOrDefault(325) ?? numbers.GetValueOrDefault(279) ?? [];

    /// <summary>Gets the places of smaller images of the same.</summary>
    public IEnumerable<long> Smaller => (numbers.GetValueOrDefault(330) ?? []).Select(place => (long)place);

    /// <summary>Gets what all tiles need to be decoded; empty if each is whole.</summary>
    public byte[] JpegTables => texts.GetValueOrDefault(347) ?? [];

    public int Compression => (int)Math.Max(Plain, Number(259));

    public bool IsJpeg => Compression == Jpeg;

    /// <summary>Gets whether tiles are JPEG 2000, under the numbers that Aperio, Bio-Formats and others give it.</summary>
    public bool IsJpeg2000 => Compression is 33003 or 33004 or 33005 or 34712;

    public bool IsPlain => Compression == Plain;

    /// <summary>Gets whether the tags say red, green and blue.</summary>
    public bool IsRgb => Number(262) == Rgb;

    /// <summary>Gets whether the tags say brightness and two differences.</summary>
    public bool HasDifferences => Number(262) == Differences;

    /// <summary>Gets the number of values of a pixel.</summary>
    public int Samples => (int)Math.Clamp(Number(277), IsRgb || HasDifferences ? 3 : 1, ushort.MaxValue);

    /// <summary>Gets the bits that a value takes.</summary>
    public int Bits => Number(258) is > 1 and var bits ? (int)bits : IsJpeg ? 8 : 1;

    /// <summary>Gets whether the tiles of each colour follow those of the one before.</summary>
    public bool HasPlanes => Number(284) == 2 && Samples > 1;

    /// <summary>Gets how values were changed before their compression.</summary>
    public int Predictor => (int)Math.Max(1, Number(317));

    public bool IsTiled => Number(322) > 0;

    /// <summary>Gets whether the image is marked as a smaller copy of another.</summary>
    public bool IsReduced => (Number(254) & 1) == 1;

    /// <summary>Gets whether Lamella decodes such pixels: whole numbers of 8 or 16 bits, grey or in colour.</summary>
    public bool IsDecodable => TileWidth > 0 && TileHeight > 0 && Number(339) <= 1 && Samples is 1 or 3 or 4
        && (Number(262) is Grey or Rgb || (HasDifferences && (IsJpeg || IsJpeg2000)))
        && (IsJpeg ? Bits == 8 : Bits is 8 or 16 && (IsJpeg2000 || Compression is Plain or Lzw or Deflate or OldDeflate or PackBits));

    /// <summary>Gets whether the image has an ICC colour profile.</summary>
    public bool HasColourProfile { get; init; }

    public string Description => texts.GetValueOrDefault(270) is not { } text ? ""
        : (Utf8.IsValid(text) ? Encoding.UTF8 : Encoding.Latin1).GetString(text).TrimEnd('\0');

    /// <summary>Gets whether the image is smaller than another and has its shape, but for rounding.</summary>
    public bool IsSmallerCopyOf(TiffImage full) => Width > 0 && Width < full.Width
        && Math.Abs((Width * (double)full.Height) - (Height * (double)full.Width)) <= 2.0 * Math.Max(full.Width, full.Height);

    /// <summary>Gets whether the image is a photo by its look: small, without a pyramid, and less than half of the main image.</summary>
    public bool LooksLikePhotoBeside(TiffImage main) => HasPhotoSize && !Smaller.Any() && 2 * Pixels < main.Pixels;

    /// <summary>Gets a property by the name that OpenSlide gives it.</summary>
    public string? Property(string name) => name switch
    {
        "tiff.ImageDescription" => Description,
        "tiff.ResolutionUnit" => Number(296) switch { 2 => "inch", 3 => "centimeter", _ => null },
        "tiff.XResolution" => numbers.GetValueOrDefault(282)?.FirstOrDefault().ToString(CultureInfo.InvariantCulture),
        "tiff.YResolution" => numbers.GetValueOrDefault(283)?.FirstOrDefault().ToString(CultureInfo.InvariantCulture),
        _ => null,
    };

    private long Number(int tag) => numbers.GetValueOrDefault(tag) is [var first, ..] ? (long)first : 0;
}
