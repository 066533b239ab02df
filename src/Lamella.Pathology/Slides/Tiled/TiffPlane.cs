namespace Lamella.Pathology;

/// <summary>Decodes the tiles or strips of a TIFF image: all its colours, or one of them as grey. Thread-safe.</summary>
internal sealed class TiffPlane
{
    /// <summary>Rows of an uncompressed image of one strip that are read at once.</summary>
    private const int PlainRows = 64;

    /// <summary>The number of the compression under which libvips stores brightness and two differences as if they were colours.</summary>
    private const int LibvipsJpeg2000 = 33004;

    private readonly TiffFile file;
    private readonly TiffImage image;
    private readonly long columns, first;
    private readonly int samples, bits;
    private readonly bool isOneStrip;
    private readonly CompressedTiles? compressed;

    /// <param name="colour">Number of the colour, if the image has the tiles of each apart; otherwise 0.</param>
    /// <param name="significantBits">Bits that values use; null: all.</param>
    /// <exception cref="SlideException">The list of tiles is too short.</exception>
    public TiffPlane(TiffFile file, TiffImage image, int colour, int? significantBits)
    {
        (this.file, this.image, samples) = (file, image, image.HasPlanes ? 1 : image.Samples);
        bits = Math.Clamp(significantBits ?? image.Bits, 8, image.Bits);
        columns = (image.Width + image.TileWidth - 1) / image.TileWidth;
        var count = columns * ((image.Height + image.TileHeight - 1) / image.TileHeight);
        (first, isOneStrip) = (colour * count, count == 1 && image is { IsPlain: true, IsTiled: false });
        if (count < 1 || image.Places.Length < first + count || image.Lengths.Length < image.Places.Length)
            throw SlideException.Damaged("its list of tiles is cut off");
        TileHeight = isOneStrip ? Math.Min(PlainRows, image.TileHeight) : image.TileHeight;
        if (image.IsJpeg || image is { IsJpeg2000: true, Bits: 8 })
        {
            compressed = new CompressedTiles(image.IsJpeg, (image.TileWidth, TileHeight), !image.HasDifferences, (int)count, i => Read(i))
            {
                MayBeConvertedTwice = image is { Compression: LibvipsJpeg2000, IsRgb: true },
            };
        }
    }

    public int TileHeight { get; }

    /// <summary>Decodes a tile; null where nothing was scanned.</summary>
    /// <exception cref="SlideException">The tile is damaged.</exception>
    public RgbImage? Decode(long column, long row)
    {
        var rows = image.IsTiled ? TileHeight : (int)Math.Min(TileHeight, image.Height - (row * TileHeight));
        var rowBytes = (long)image.TileWidth * samples * (image.Bits / 8);
        var stored = isOneStrip ? Read((long)image.Places[first] + (row * TileHeight * rowBytes), rows * rowBytes)
            : Read((row * columns) + column);
        if (stored.Length == 0)
            return null;
        if (compressed is not null)
            return compressed.Decode(stored);
        return image.IsJpeg2000 ? OpenJpeg.Decode(stored, image.TileWidth, TileHeight, bits)
            : ToRgb(TiffStrip.Decode(stored, image, rows, samples, file.IsLittleEndian), rows);
    }

    private byte[] Read(long tile)
    {
        var stored = Read((long)image.Places[first + tile], (long)image.Lengths[first + tile]);

        // Tables are between the marks of their own start and end.
        return image is { IsJpeg: true, JpegTables.Length: > 4 } && stored.Length > 2 ? [.. image.JpegTables[..^2], .. stored[2..]]
            : stored;
    }

    private byte[] Read(long at, long count) =>
        file.Read(at, count) is var bytes && bytes.Length == count ? bytes : throw SlideException.Damaged("a tile is cut off");

    /// <summary>Reduces values to 8 bits. One value means grey; a fourth is opacity, with white behind.</summary>
    private RgbImage ToRgb(byte[] values, int rows)
    {
        if (samples == 3 && image.Bits == 8)
            return new RgbImage(image.TileWidth, rows, values);
        var (rgb, isWide, shift) = (new byte[image.TileWidth * rows * 3], image.Bits > 8, bits - 8);
        for (int at = 0, from = 0; at < rgb.Length; from += samples)
        {
            var opacity = samples == 4 ? Value(from + 3) : 255;
            for (var colour = 0; colour < 3; colour++)
                rgb[at++] = (byte)(255 - ((255 - Value(samples == 1 ? from : from + colour)) * opacity / 255));
        }

        return new RgbImage(image.TileWidth, rows, rgb);

        int Value(int index) => isWide ? Math.Min(255, BitConverter.ToUInt16(values, 2 * index) >> shift) : values[index];
    }
}
