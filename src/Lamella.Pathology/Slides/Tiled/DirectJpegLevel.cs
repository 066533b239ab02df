namespace Lamella.Pathology;

/// <summary>One level of a <see cref="DirectJpegSlide"/>. It compares its first tiles with OpenSlide's. Thread-safe.</summary>
internal sealed class DirectJpegLevel : IDisposable
{
    /// <summary>Tiles that must agree with OpenSlide; those of one colour do not count.</summary>
    private const int Proofs = 3;

    private readonly ISlide openSlide;
    private readonly int level, tileWidth, tileHeight;
    private readonly SlideLevel size;
    private readonly long columns;
    private readonly ThreadLocal<LibTiffReader> readers;
    private readonly TileRing tiles;
    private int proven;
    private volatile bool isDifferent, isDisposed;

    /// <param name="level">The level's number in OpenSlide.</param>
    /// <param name="open">Opens the level's image for one thread.</param>
    public DirectJpegLevel(ISlide openSlide, int level, TiffImage image, Func<LibTiffReader> open)
    {
        this.openSlide = openSlide;
        this.level = level;
        size = openSlide.Levels[level];
        tileWidth = image.TileWidth;
        tileHeight = image.TileHeight;
        columns = (size.Width + tileWidth - 1) / tileWidth;
        readers = new(open, trackAllValues: true);
        tiles = new(tileWidth, tileHeight, Decode);
    }

    /// <summary>Gets whether enough tiles have agreed with OpenSlide, and none has differed.</summary>
    public bool IsProven => !isDifferent && proven >= Proofs;

    /// <summary>Reads a rectangle as <see cref="ISlide.Read"/> does; false if OpenSlide must read it.</summary>
    public bool TryRead(long x, long y, int width, int height, Span<byte> bgrx)
    {
        if (isDifferent || x < 0 || y < 0 || x + width > size.Width || y + height > size.Height)
            return false;

        // A reduced level is often only probed, which costs less than its proofs.
        if (level > 0 && width * height < tileWidth * tileHeight)
            return false;

        for (var row = y / tileHeight; row * tileHeight < y + height; row++)
        {
            for (var column = x / tileWidth; column * tileWidth < x + width; column++)
            {
                if (!tiles.TryCopy((row * columns) + column, (column * tileWidth) - x, (row * tileHeight) - y, width, height, bgrx))
                    return false;
            }
        }

        return true;
    }

    public void Dispose()
    {
        if (isDisposed)
            return;

        isDisposed = true;
        foreach (var reader in readers.Values)
            reader.Dispose();
        readers.Dispose();
        tiles.Dispose();
    }

    /// <summary>Decodes a tile; false if OpenSlide must read it.</summary>
    private bool Decode(long number, RgbImage tile)
    {
        var pixels = tile.Pixels.AsSpan(0, tileWidth * tileHeight * 3);
        return readers.Value!.TryRead(number, pixels) && (IsProven || Agrees(tile, number % columns, number / columns));
    }

    private bool Agrees(RgbImage tile, long column, long row)
    {
        var x = column * tileWidth;
        var y = row * tileHeight;
        var width = (int)Math.Min(tileWidth, size.Width - x);
        var height = (int)Math.Min(tileHeight, size.Height - y);
        using var own = new Scratch<byte>(width * height * 4);
        TiledSlide.Copy(tile, 0, 0, width, height, own.Span);

        // A tile of one colour proves little, and there may be many, so one row stands for it.
        var isFlat = own.Span[4..].SequenceEqual(own.Span[..^4]);
        var rows = isFlat ? 1 : height;
        using var theirs = new Scratch<byte>(width * rows * 4);
        openSlide.Read(level, x, y, width, rows, theirs.Span);
        if (!own.Span.StartsWith(theirs.Span))
            isDifferent = true;
        else if (!isFlat)
            Interlocked.Increment(ref proven);
        return !isDifferent;
    }
}
