namespace Lamella.Pathology;

/// <summary>Keeps the tiles that were decoded last, because neighbouring reads share them. Thread-safe.</summary>
internal sealed class TileCache
{
    /// <summary>Memory for decoded tiles; and for <see cref="MinTiles"/> large ones, or strips, of which each read needs many.</summary>
    private const long UsualBytes = 64 * 1024 * 1024, MaxBytes = 4 * UsualBytes;

    private const long MinTiles = 16;

    private readonly Dictionary<(ITileLevel Level, long Column, long Row), RgbImage?> tiles = [];
    private readonly Queue<(ITileLevel Level, long Column, long Row)> order = [];
    private readonly Lock gate = new();
    private long bytes;

    /// <summary>Counts the tiles of a size that are worth keeping.</summary>
    public static long CountKept(int tileWidth, int tileHeight)
    {
        var tileBytes = 3L * tileWidth * tileHeight;
        return GetAllowedBytes(tileBytes) / tileBytes;
    }

    /// <summary>Gets a tile, and decodes it if it is not kept. Two threads may decode the same tile at once.</summary>
    public RgbImage? Get(ITileLevel level, long column, long row)
    {
        var place = (level, column, row);
        lock (gate)
        {
            if (tiles.TryGetValue(place, out var kept))
                return kept;
        }

        var tile = level.Decode(column, row);
        var allowed = level.TileWidth >= level.Width ? MaxBytes : GetAllowedBytes(BytesOf(level));
        lock (gate)
        {
            if (tiles.TryAdd(place, tile))
            {
                order.Enqueue(place);
                bytes += BytesOf(level);
            }

            while (bytes > allowed && order.TryDequeue(out var oldest) && tiles.Remove(oldest))
                bytes -= BytesOf(oldest.Level);
        }

        return tile;
    }

    private static long GetAllowedBytes(long tileBytes) => Math.Clamp(MinTiles * tileBytes, UsualBytes, MaxBytes);

    private static long BytesOf(ITileLevel level) => 3L * level.TileWidth * level.TileHeight;
}
