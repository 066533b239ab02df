namespace Lamella.Pathology;

/// <summary>
/// Reads the finest level of an SVS or TIFF slide by decoding its JPEG tiles directly, because OpenSlide spends most of its time putting
/// them together. The pixels are OpenSlide's: the first tiles are compared with it, and it reads whatever is unusual or damaged.
/// </summary>
internal sealed class DirectJpegSlide : ISlide, ITileLevel
{
    /// <summary>Tiles that must agree with OpenSlide; those of one colour do not count.</summary>
    private const int Proofs = 3;

    private const int MaxSide = 2048;

    private readonly ISlide openSlide;
    private readonly TiffImage image;
    private readonly ThreadLocal<LibTiffReader> readers;
    private readonly TileCache cache = new();
    private int proven;
    private volatile bool isDifferent, isDisposed;

    private DirectJpegSlide(ISlide openSlide, TiffImage image, string path) =>
        (this.openSlide, this.image, readers) = (openSlide, image, new(() => new LibTiffReader(path), trackAllValues: true));

    public SlideInfo Info => openSlide.Info;

    public IReadOnlyList<SlideLevel> Levels => openSlide.Levels;

    public IReadOnlyList<IdentifyingInfo> Identifying => openSlide.Identifying;

    public long Width => image.Width;

    public long Height => image.Height;

    public int TileWidth => image.TileWidth;

    public int TileHeight => image.TileHeight;

    /// <summary>Gets whether tiles have been compared, and are decoded directly.</summary>
    internal bool IsDirect => !isDifferent && proven >= Proofs;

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
                if (cache.Get(this, column, row) is not { } tile)
                    return openSlide.Read(level, x, y, width, height, bgrx);
                TiledSlide.Copy(tile, (column * TileWidth) - x, (row * TileHeight) - y, width, height, bgrx);
            }
        }

        return (x, y);
    }

    /// <summary>Decodes a tile; null if OpenSlide must read it.</summary>
    public RgbImage? Decode(long column, long row)
    {
        var tile = new RgbImage(TileWidth, TileHeight, GC.AllocateUninitializedArray<byte>(TileWidth * TileHeight * 3));
        var index = (row * ((Width + TileWidth - 1) / TileWidth)) + column;
        return readers.Value!.TryRead(index, tile.Pixels) && (IsDirect || Agrees(tile, column, row)) ? tile : null;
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
