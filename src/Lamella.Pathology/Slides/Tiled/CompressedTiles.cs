namespace Lamella.Pathology;

/// <summary>
/// Decodes the JPEG or JPEG 2000 tiles of one level. Converters write false tags on colours, so the first of these that is certain
/// decides whether a tile has red, green and blue, or brightness and two differences: the tile's own header, the colour of the glass in
/// some tiles, the tags. Thread-safe.
/// </summary>
internal sealed class CompressedTiles
{
    private const int SampleCount = 16;

    /// <summary>Glass is this bright in each colour, and its differences are this near to neutral.</summary>
    private const int MinGlass = 190, Neutral = 128, MaxTint = 10;

    /// <summary>
    /// Shares of pixels that look like glass from which the colours are certain. No colour has two high differences and a high
    /// brightness, but a few stains have a strong red with half as much green and blue.
    /// </summary>
    private const double MinRgbGlass = 0.01, MinDifferenceGlass = 0.1;

    private readonly bool isJpeg;
    private readonly int width, height;
    private readonly Lazy<bool> hasDifferences;

    /// <param name="isJpeg">True for JPEG, false for JPEG 2000.</param>
    /// <param name="size">Maximum size of a tile.</param>
    /// <param name="isTaggedRgb">Whether the file's tags say red, green and blue.</param>
    /// <param name="count">Number of tiles.</param>
    /// <param name="read">Reads a tile as it is stored; empty where nothing was scanned.</param>
    public CompressedTiles(bool isJpeg, (int Width, int Height) size, bool isTaggedRgb, int count, Func<int, byte[]> read)
    {
        (this.isJpeg, width, height) = (isJpeg, size.Width, size.Height);
        hasDifferences = new(() => Judge(Enumerable.Range(0, SampleCount).Select(i => (int)((long)i * count / SampleCount)).Distinct(),
            read, isTaggedRgb));
    }

    /// <summary>Gets whether the writer may have converted the colours before the encoder did, so that a header is not certain.</summary>
    public bool MayBeConvertedTwice { get; init; }

    /// <exception cref="SlideException">The tile is damaged.</exception>
    public RgbImage Decode(byte[] tile) => Decode(tile, StatesDifferences(tile) ?? hasDifferences.Value);

    /// <summary>Converts brightness and two colour differences (ITU-R BT.601, full range).</summary>
    public static void ConvertToRgb(Span<byte> pixels)
    {
        for (var i = 0; i + 2 < pixels.Length; i += 3)
        {
            double y = pixels[i], blue = pixels[i + 1] - Neutral, red = pixels[i + 2] - Neutral;
            (pixels[i], pixels[i + 1], pixels[i + 2]) =
                (Byte(y + (1.402 * red)), Byte(y - (0.344136 * blue) - (0.714136 * red)), Byte(y + (1.772 * blue)));
        }

        static byte Byte(double value) => (byte)Math.Clamp(Math.Round(value), 0, 255);
    }

    private bool? StatesDifferences(byte[] tile) => isJpeg ? JpegTile.StatesDifferences(tile)
        : Jpeg2000Header.StatesDifferences(tile) is { } stated && (stated || !MayBeConvertedTwice) ? stated : null;

    private RgbImage Decode(byte[] tile, bool isDifferences)
    {
        if (isJpeg)
            return JpegTile.Decode(tile, !isDifferences, width, height);
        var image = OpenJpeg.Decode(tile, width, height);
        if (isDifferences)
            ConvertToRgb(image.Pixels);
        return image;
    }

    private bool Judge(IEnumerable<int> tiles, Func<int, byte[]> read, bool isTaggedRgb)
    {
        var (all, rgbGlass, differenceGlass, isStated) = (0L, 0L, 0L, !isTaggedRgb);
        foreach (var index in tiles)
        {
            var pixels = Array.Empty<byte>();
            try
            {
                if (read(index) is { Length: > 0 } tile && StatesDifferences(tile) is null)
                    (pixels, isStated) = (Decode(tile, isDifferences: false).Pixels, isStated || JpegTile.HasDifferences(tile));
            }
            catch (SlideException)
            {
                // A damaged tile is reported when it is needed.
            }

            for (var i = 0; i + 2 < pixels.Length; i += 3, all++)
            {
                if (pixels[i] < MinGlass)
                    continue;
                rgbGlass += Math.Min(pixels[i + 1], pixels[i + 2]) >= MinGlass ? 1 : 0;
                differenceGlass += Math.Max(Math.Abs(pixels[i + 1] - Neutral), Math.Abs(pixels[i + 2] - Neutral)) <= MaxTint ? 1 : 0;
            }
        }

        return rgbGlass <= all * MinRgbGlass && (differenceGlass > all * MinDifferenceGlass || isStated);
    }
}
