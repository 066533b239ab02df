namespace Lamella.Pathology;

/// <summary>
/// Chooses tiles by spatially stratified sampling: halves the tissue along its longer side until there is a part for each wanted tile, and
/// draws one tile from each part. Contracts rely on the choice, so it must never change.
/// </summary>
internal static class TileSpread
{
    /// <summary>Gets the positions of the chosen tiles, in ascending order.</summary>
    /// <param name="key">Identifies the slide, so that each has its own draw.</param>
    /// <param name="wanted">Tiles to choose, from 1 to all.</param>
    public static List<int> Choose(string key, IReadOnlyList<GridTile> tiles, int wanted, ulong seed)
    {
        var stream = new RandomStream(seed, key, Purposes.Tiles, 0);
        var chosen = new List<int>(wanted);
        foreach (var part in Divide(tiles, [.. Enumerable.Range(0, tiles.Count)], wanted))
            chosen.Add(part[stream.NextInt(part.Length)]);

        // The order of the grid is the fastest to read.
        chosen.Sort();
        return chosen;
    }

    private static List<int[]> Divide(IReadOnlyList<GridTile> tiles, int[] positions, int parts)
    {
        if (parts == 1)
            return [positions];
        var width = positions.Max(i => tiles[i].X) - positions.Min(i => tiles[i].X);
        var height = positions.Max(i => tiles[i].Y) - positions.Min(i => tiles[i].Y);
        var sorted = positions.OrderBy(i => width >= height ? (tiles[i].X, tiles[i].Y) : (tiles[i].Y, tiles[i].X)).ToArray();
        var firstParts = parts / 2;
        var cut = (int)((long)sorted.Length * firstParts / parts);
        return [.. Divide(tiles, sorted[..cut], firstParts), .. Divide(tiles, sorted[cut..], parts - firstParts)];
    }
}
