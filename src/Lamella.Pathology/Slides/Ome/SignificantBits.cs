using System.Numerics;

namespace Lamella.Pathology;

/// <summary>
/// Finds how many of 16 bits an image uses. Files often leave it out, or state the camera's although they fill all 16. Glass is nearly
/// white, so some tiles show it.
/// </summary>
internal static class SignificantBits
{
    public const int All = 16;

    private const int SampleCount = 16;

    /// <param name="level">A level that is read as if it used all bits.</param>
    /// <param name="stated">What the file states; null for nothing.</param>
    /// <exception cref="SlideException">A tile is damaged.</exception>
    public static int Find(ITileLevel level, int? stated)
    {
        var (columns, rows) = (((level.Width - 1) / level.TileWidth) + 1, ((level.Height - 1) / level.TileHeight) + 1);
        var counts = new long[All + 1];
        foreach (var tile in Enumerable.Range(0, SampleCount).Select(i => i * columns * rows / SampleCount).Distinct())
        {
            foreach (var high in level.Decode(tile % columns, tile / columns)?.Pixels ?? [])
                counts[high == 0 ? 8 : 9 + BitOperations.Log2(high)]++;
        }

        // Compression can overshoot by one bit. Cameras have an even number.
        return stated is > 0 and < All and var bits ? (counts.Skip(Math.Max(8, bits) + 2).Sum() > counts.Sum() / 10 ? All : bits)
            : Array.FindLastIndex(counts, count => count > 0) is > 0 and var used ? used + (used % 2) : All;
    }
}
