namespace Lamella.Pathology;

/// <summary>Finds the distance between neighbouring tiles from their positions, which is all that CLAM's bags state.</summary>
internal static class TileStride
{
    /// <summary>Each piece of tissue has its own grid, so a rarer gap may lie between two pieces.</summary>
    private const double MinShare = 0.2;

    /// <param name="places">The x and y of each tile.</param>
    /// <returns>Null if the tiles are not on a grid.</returns>
    public static long? Find(int[] places)
    {
        var tiles = places.Chunk(2).ToList();
        List<long> gaps = [.. ListGaps(tiles, axis: 0), .. ListGaps(tiles, axis: 1)];
        if (2 * gaps.Count < tiles.Count)
            return null;
        var frequent = gaps.CountBy(gap => gap).Where(same => same.Value > 1 && same.Value >= MinShare * gaps.Count);
        return frequent.Min(same => (long?)same.Key);
    }

    private static IEnumerable<long> ListGaps(List<int[]> tiles, int axis)
    {
        foreach (var line in tiles.GroupBy(tile => tile[1 - axis], tile => (long)tile[axis]))
        {
            var sorted = line.Distinct().Order().ToList();
            for (var i = 1; i < sorted.Count; i++)
                yield return sorted[i] - sorted[i - 1];
        }
    }
}
