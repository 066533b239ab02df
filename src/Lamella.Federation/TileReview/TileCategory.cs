namespace Lamella.Federation;

/// <summary>Tiles of one kind of tissue.</summary>
/// <param name="For">Those that speak most for a high result of the model.</param>
/// <param name="Against">Those that speak most for a low one.</param>
/// <param name="Random">Random others.</param>
/// <param name="DesignEffect">
/// How many times the variance of an odds ratio is that of independent tiles, because those of one patient are alike: the larger of those
/// for high and for low results, to one decimal.
/// </param>
internal sealed record TileCategory(string Name, long For, long Against, long Random, double DesignEffect = 1)
{
    /// <summary>Gets the number of all tiles.</summary>
    internal long Total => For + Against + Random;

    /// <summary>Counts the tiles of a category.</summary>
    /// <param name="tiles">All tiles.</param>
    internal static TileCategory Of(string name, IReadOnlyCollection<ReadTile> tiles, Func<ReadTile, bool> isOwn)
    {
        var kinds = tiles.Where(isOwn).CountBy(t => t.Kind).ToDictionary();
        return new TileCategory(name, kinds.GetValueOrDefault(TileKind.For), kinds.GetValueOrDefault(TileKind.Against),
            kinds.GetValueOrDefault(TileKind.Random), Math.Round(Math.Max(1, Math.Max(Effect(TileKind.For), Effect(TileKind.Against))), 1));

        double Effect(TileKind kind) => GetDesignEffect([.. tiles.Where(t => t.Kind == kind || t.Kind == TileKind.Random)], isOwn);
    }

    /// <summary>
    /// Compares the variance of the log odds ratio over patients, the sum of their squared influence, with Woolf's. Half a tile is added to
    /// each cell.
    /// </summary>
    private static double GetDesignEffect(IReadOnlyCollection<ReadTile> tiles, Func<ReadTile, bool> isOwn)
    {
        var cells = Array.ConvertAll(Count(tiles), n => n + 0.5);
        var patients = tiles.GroupBy(t => t.Patient).Select(Count).ToList();
        var alike = patients.Sum(p => Math.Pow((p[0] / cells[0]) - (p[1] / cells[1]) - (p[2] / cells[2]) + (p[3] / cells[3]), 2));
        return alike * patients.Count / Math.Max(1, patients.Count - 1) / cells.Sum(n => 1 / n);

        double[] Count(IEnumerable<ReadTile> some)
        {
            var counts = new double[4];
            foreach (var tile in some)
                counts[(tile.Kind == TileKind.Random ? 2 : 0) + (isOwn(tile) ? 0 : 1)]++;
            return counts;
        }
    }
}
