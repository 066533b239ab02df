using System.Numerics;

namespace Lamella.Pathology;

/// <summary>Finds the distance between neighbouring tiles from their positions, which is all that CLAM's bags state.</summary>
internal static class TileStride
{
    /// <summary>Each piece of tissue has its own grid, so a rarer gap may lie between two pieces.</summary>
    private const double MinShare = 0.2;

    /// <summary>Fewer gaps may be equal by chance.</summary>
    private const int MinDenseGaps = 8;

    /// <param name="places">The x and y of each tile.</param>
    /// <returns>Null if the tiles are not on a grid, or too sparse to show it.</returns>
    public static long? Find(int[] places)
    {
        List<long> gaps = [.. ListGaps(places, axis: 0), .. ListGaps(places, axis: 1)];
        if (2 * gaps.Count < places.Length / 2)
            return null;
        var frequent = gaps.CountBy(gap => gap).Where(same => same.Value > 1 && same.Value >= MinShare * gaps.Count);
        if (frequent.Min(same => (long?)same.Key) is not { } smallest)
            return null;

        // Rounded positions move a gap by one pixel.
        var neighbours = gaps.Count(gap => Math.Abs(gap - smallest) <= 1);
        if (gaps.Count >= MinDenseGaps && 2 * neighbours > gaps.Count)
            return smallest;

        // Among sampled tiles a frequent gap may span several steps, but all tiles still lie on the grid.
        var step = FindCommonStep(places);
        return gaps.Contains(step) ? step : null;
    }

    /// <summary>Gets that distance, or else the smallest one in a row or column, or else CLAM's default.</summary>
    public static long FindOrGuess(int[] places)
    {
        const long UsualSide = 256;
        return Find(places) ?? ListGaps(places, axis: 0).Concat(ListGaps(places, axis: 1)).DefaultIfEmpty(UsualSide).Min();
    }

    /// <summary>Gets the greatest common divisor of all distances from the first tile, along both axes.</summary>
    private static long FindCommonStep(int[] places)
    {
        var step = BigInteger.Zero;
        for (var i = 2; i < places.Length; i++)
            step = BigInteger.GreatestCommonDivisor(step, (long)places[i] - places[i % 2]);
        return (long)step;
    }

    private static List<long> ListGaps(int[] places, int axis)
    {
        // The high half of a key is the tile's line, and the low half its place in the line, shifted so that it is not negative.
        var keys = new long[places.Length / 2];
        for (var i = 0; i < keys.Length; i++)
            keys[i] = ((long)places[(2 * i) + 1 - axis] << 32) | ((long)places[(2 * i) + axis] - int.MinValue);
        Array.Sort(keys);

        var gaps = new List<long>();
        for (var i = 1; i < keys.Length; i++)
        {
            if (keys[i] >> 32 == keys[i - 1] >> 32 && keys[i] != keys[i - 1])
                gaps.Add(keys[i] - keys[i - 1]);
        }

        return gaps;
    }
}
