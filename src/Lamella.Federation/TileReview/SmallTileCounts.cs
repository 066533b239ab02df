namespace Lamella.Federation;

/// <summary>
/// Hides counts of tiles that rest on few patients. Leaving out their whole category would hide the tissue that matters most: what raises
/// results is rare among the tiles that lower them.
/// </summary>
/// <param name="minimumCell">The fewest patients that a count may rest on.</param>
internal sealed class SmallTileCounts(int minimumCell)
{
    /// <summary>Maximum change of a count, as a share of all tiles of its kind.</summary>
    private const double MaxChange = 0.1;

    /// <summary>Gets whether a category has no small count, or is so frequent that it would have none if it were spread evenly.</summary>
    public bool CanName(IReadOnlyCollection<ReadTile> tiles, int category)
    {
        List<ReadTile> own = [.. tiles.Where(t => t.Category == category)];

        // Absent tissue is treated like rare tissue: otherwise the lack of a row would tell that a few patients have it.
        return minimumCell <= 1 || (!IsSmall(own) && (!own.GroupBy(t => t.Kind).Any(IsSmall)
            || tiles.CountBy(t => t.Kind).All(kind => (double)own.Count * kind.Value / tiles.Count >= minimumCell)));
    }

    /// <summary>
    /// Changes categories of tiles, so that each small count becomes 0 or the smallest cell, whichever is nearer. The largest count of the
    /// same kind makes up the difference, so no total gives the small one back.
    /// </summary>
    /// <returns>Null if a count would stay small, or change too much.</returns>
    public List<ReadTile>? Round(IEnumerable<ReadTile> tiles)
    {
        var kinds = tiles.GroupBy(t => t.Kind).Select(kind => RoundKind([.. kind])).ToList();
        return kinds.Contains(null) ? null : [.. kinds.SelectMany(kind => kind!)];
    }

    private List<ReadTile>? RoundKind(List<ReadTile> tiles)
    {
        var cells = tiles.OrderBy(t => t.Category).ToLookup(t => t.Category);
        var largest = cells.MaxBy(cell => cell.Count())!.Key;
        var small = cells.Where(IsSmall).Select(cell => cell.Key).ToList();
        var rounded = tiles.ConvertAll(t => small.Contains(t.Category) ? t with { Category = largest } : t);
        foreach (var category in small.Where(c => 2 * cells[c].Count() >= minimumCell))
        {
            // Tiles of other patients stand in, because the design effect would tell how the true ones are spread.
            var standIns = rounded.Index().Where(t => t.Item.Category == largest).DistinctBy(t => t.Item.Patient).Take(minimumCell);
            foreach (var (i, tile) in standIns.ToList())
                rounded[i] = tile with { Category = category };
        }

        var after = rounded.ToLookup(t => t.Category);
        return small.Contains(largest) || after.Any(IsSmall)
            || cells.Any(cell => Math.Abs(after[cell.Key].Count() - cell.Count()) > MaxChange * tiles.Count) ? null : rounded;
    }

    private bool IsSmall(IEnumerable<ReadTile> tiles) => tiles.DistinctBy(t => t.Patient).Take(minimumCell).Count() < minimumCell;
}
