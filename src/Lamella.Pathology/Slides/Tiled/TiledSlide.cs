using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>A slide whose tiles are decoded here, and not by OpenSlide.</summary>
internal sealed class TiledSlide : ISlide
{
    /// <summary>
    /// Maximum pixels of a tile, and tiles of a level. A small file can claim any number, and each pixel takes memory, each tile time.
    /// </summary>
    private const long MaxTilePixels = 1 << 25, MaxTiles = 1 << 24;

    private readonly IReadOnlyList<ITileLevel> levels;

    /// <param name="levels">The levels, finest first; the slide disposes them.</param>
    /// <exception cref="SlideException">It has too large or too many tiles.</exception>
    public TiledSlide(string format, IReadOnlyList<ITileLevel> levels, Resolution? resolution, IReadOnlyList<IdentifyingInfo> identifying)
    {
        if (!levels.All(CanRead))
            throw SlideException.Unsupported("Its tiles are too large or too many.", "Export the slide with tiles of 256 to 1024 pixels.");
        this.levels = levels;
        var (width, height) = (levels[0].Width, levels[0].Height);
        Levels = [.. levels.Select(l => SlideLevel.Of(l.Width, l.Height, width, height))];
        Info = new SlideInfo(format, width, height, resolution);
        Identifying = identifying;
    }

    public SlideInfo Info { get; private init; }

    /// <summary>Gets what the TIFF tags state, where other metadata give the resolution.</summary>
    public Resolution? TagResolution { get => Info.TagResolution; init => Info = Info with { TagResolution = value }; }

    /// <inheritdoc cref="SlideInfo.Magnification"/>
    public double? Magnification { get => Info.Magnification; init => Info = Info with { Magnification = value }; }

    /// <inheritdoc cref="SlideInfo.HasColourProfile"/>
    public bool HasColourProfile { get => Info.HasColourProfile; init => Info = Info with { HasColourProfile = value }; }

    public IReadOnlyList<SlideLevel> Levels { get; }

    public IReadOnlyList<IdentifyingInfo> Identifying { get; }

    /// <summary>Gets the decoded tiles, which the scenes of a file share.</summary>
    public TileCache Cache { get; init; } = new();

    /// <summary>Gets whether the tiles of a level are small and few enough.</summary>
    public static bool CanRead(ITileLevel level) => level.TileWidth * (long)level.TileHeight <= MaxTilePixels
        && ((level.Width / level.TileWidth) + 1) * ((level.Height / level.TileHeight) + 1) <= MaxTiles;

    public (double X, double Y) Read(int level, long x, long y, int width, int height, Span<byte> bgrx)
    {
        var source = levels[level];
        bgrx[..(width * height * 4)].Fill(255);
        for (var row = y / source.TileHeight; row * source.TileHeight < y + height; row++)
        {
            for (var column = x / source.TileWidth; column * source.TileWidth < x + width; column++)
            {
                if (Cache.Get(source, column, row) is { } tile)
                    Copy(tile, (column * source.TileWidth) - x, (row * source.TileHeight) - y, width, height, bgrx);
            }
        }

        return (x, y);
    }

    public void Dispose()
    {
        foreach (var level in levels)
            level.Dispose();
    }

    /// <summary>Copies the part of a tile that is inside the rectangle.</summary>
    /// <param name="left">Place of the tile in the rectangle.</param>
    /// <param name="top">Place of the tile in the rectangle.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Copy(RgbImage tile, long left, long top, int width, int height, Span<byte> bgrx)
    {
        var (from, to) = ((int)Math.Max(0, -left), (int)Math.Min(tile.Width, width - left));
        for (var y = (int)Math.Max(0, -top); y < Math.Min(tile.Height, height - top); y++)
        {
            if (from < to)
                Widen(tile.Row(y)[(3 * from)..(3 * to)], bgrx[(int)((((top + y) * width) + left + from) * 4)..]);
        }
    }

    /// <summary>Converts RGB to opaque BGRX, eight pixels at a time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Widen(ReadOnlySpan<byte> rgb, Span<byte> bgrx)
    {
        var opaque = Vector256.Create(0xFF000000).AsByte();
        var order = Vector128.Create((byte)2, 1, 0, 0, 5, 4, 3, 0, 8, 7, 6, 0, 11, 10, 9, 0);
        var orders = Vector256.Create(order, order + Vector128.Create((byte)4));
        ref var source = ref MemoryMarshal.GetReference(rgb);
        ref var target = ref MemoryMarshal.GetReference(bgrx[..(rgb.Length / 3 * 4)]);
        var from = 0;
        var to = 0;
        for (; from <= rgb.Length - 24; from += 24, to += 32)
        {
            // The second four pixels are loaded with the four bytes before them, so that no load reaches beyond the row.
            var lower = Vector128.LoadUnsafe(ref source, (uint)from);
            var upper = Vector128.LoadUnsafe(ref source, (uint)from + 8);
            var pixels = ByteShuffles.ShuffleBoth(lower, upper, orders);
            (pixels | opaque).StoreUnsafe(ref target, (uint)to);
        }

        for (; from < rgb.Length; from += 3, to += 4)
        {
            bgrx[to] = rgb[from + 2];
            bgrx[to + 1] = rgb[from + 1];
            bgrx[to + 2] = rgb[from];
            bgrx[to + 3] = 255;
        }
    }
}
