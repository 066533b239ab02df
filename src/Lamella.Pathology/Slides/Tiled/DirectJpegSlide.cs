namespace Lamella.Pathology;

/// <summary>
/// Reads the finest level of an SVS or TIFF slide by decoding its JPEG tiles directly, because OpenSlide spends most of its time putting
/// them together. The pixels are OpenSlide's: the first tiles are compared with it, and it reads whatever is unusual or damaged.
/// </summary>
internal sealed class DirectJpegSlide : ISlide
{
    /// <summary>Tiles that must agree with OpenSlide; those of one colour do not count.</summary>
    private const int Proofs = 3;

    private const int MaxSide = 2048;

    private readonly ISlide openSlide;
    private readonly TiffImage image;
    private readonly ThreadLocal<LibTiffReader> readers;
    private readonly TileRing tiles;
    private int proven;
    private volatile bool isDifferent, isDisposed;

    private DirectJpegSlide(ISlide openSlide, TiffImage image, string path)
    {
        this.openSlide = openSlide;
        this.image = image;
        readers = new(() => new LibTiffReader(path), trackAllValues: true);
        tiles = new(TileWidth, TileHeight, Decode);
    }

    public SlideInfo Info => openSlide.Info;

    public IReadOnlyList<SlideLevel> Levels => openSlide.Levels;

    public IReadOnlyList<IdentifyingInfo> Identifying => openSlide.Identifying;

    /// <summary>Gets whether tiles have been compared, and are decoded directly.</summary>
    internal bool IsDirect => !isDifferent && proven >= Proofs;

    private long Width => image.Width;

    private long Height => image.Height;

    private int TileWidth => image.TileWidth;

    private int TileHeight => image.TileHeight;

    private long Columns => (Width + TileWidth - 1) / TileWidth;

    /// <summary>Wraps a slide that OpenSlide has opened; returns it as it is if its tiles are of another kind.</summary>
    public static ISlide Wrap(ISlide openSlide, string path)
    {
        try
        {
            using var file = LibTiffReader.IsAvailable && openSlide.Info.Format is "aperio" or "generic-tiff" ? TiffFile.Open(path) : null;
            return file?.FindFirstImage() is { IsJpeg: true, IsDecodable: true, Samples: 3, HasPlanes: false } image
                && image is { IsTiled: true, TileWidth: <= MaxSide, TileHeight: <= MaxSide }
                && (image.Width, image.Height) == (openSlide.Info.Width, openSlide.Info.Height)
                    ? new DirectJpegSlide(openSlide, image, path) : openSlide;
        }
        catch (IOException)
        {
            return openSlide;
        }
    }

    public (double X, double Y) Read(int level, long x, long y, int width, int height, Span<byte> bgrx)
    {
        if (level > 0 || isDifferent || x < 0 || y < 0 || x + width > Width || y + height > Height)
            return openSlide.Read(level, x, y, width, height, bgrx);
        for (var row = y / TileHeight; row * TileHeight < y + height; row++)
        {
            for (var column = x / TileWidth; column * TileWidth < x + width; column++)
            {
                if (!tiles.TryCopy((row * Columns) + column, (column * TileWidth) - x, (row * TileHeight) - y, width, height, bgrx))
                    return openSlide.Read(level, x, y, width, height, bgrx);
            }
        }

        return (x, y);
    }

    public void Dispose()
    {
        if (!isDisposed)
        {
            foreach (var reader in readers.Values)
                reader.Dispose();
        }

        isDisposed = true;
        readers.Dispose();
        openSlide.Dispose();
    }

    /// <summary>Decodes a tile; false if OpenSlide must read it.</summary>
    private bool Decode(long number, RgbImage tile) =>
        readers.Value!.TryRead(number, tile.Pixels) && (IsDirect || Agrees(tile, number % Columns, number / Columns));

    private bool Agrees(RgbImage tile, long column, long row)
    {
        var (x, y) = (column * TileWidth, row * TileHeight);
        var (width, height) = ((int)Math.Min(TileWidth, Width - x), (int)Math.Min(TileHeight, Height - y));
        byte[] own = new byte[width * height * 4], theirs = new byte[own.Length];
        TiledSlide.Copy(tile, 0, 0, width, height, own);
        openSlide.Read(0, x, y, width, height, theirs);
        if (!own.AsSpan().SequenceEqual(theirs))
            isDifferent = true;
        else if (!own.AsSpan(4).SequenceEqual(own.AsSpan(..^4)))
            Interlocked.Increment(ref proven);
        return !isDifferent;
    }
}
