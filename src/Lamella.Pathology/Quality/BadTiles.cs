using System.Text.Json.Serialization;

namespace Lamella.Pathology;

/// <summary>The number of a slide's tiles with a defect. A tile counts once.</summary>
/// <param name="LeftOut">Number of them that the contract leaves out of the bag.</param>
internal sealed record BadTiles(int Blur, int Ink, int Fold, int LeftOut)
{
    /// <summary>Gets the number of tiles with a defect.</summary>
    [JsonIgnore]
    public int Count => Blur + Ink + Fold;

    /// <summary>Counts the defects of tiles.</summary>
    /// <param name="leaveOut">The defects that leave a tile out.</param>
    public static BadTiles Of(IReadOnlyCollection<ScoredTile> tiles, IReadOnlyCollection<TileDefect> leaveOut)
    {
        var defects = tiles.Select(tile => tile.Score.FindDefect(leaveOut)).ToLookup(defect => defect);
        return new BadTiles(defects[TileDefect.Blur].Count(), defects[TileDefect.Ink].Count(), defects[TileDefect.Fold].Count(),
            tiles.Count(tile => !tile.IsInBag));
    }

    /// <summary>Adds the numbers of several slides; null counts as none.</summary>
    public static BadTiles Sum(IEnumerable<BadTiles?> slides) => slides.OfType<BadTiles>().Aggregate(new BadTiles(0, 0, 0, 0),
        (sum, bad) => new BadTiles(sum.Blur + bad.Blur, sum.Ink + bad.Ink, sum.Fold + bad.Fold, sum.LeftOut + bad.LeftOut));

    /// <summary>Lists the defects in words, e.g. <c>12 empty or out of focus, 3 under ink</c>.</summary>
    public override string ToString() => string.Join(", ", new[] { (Blur, "empty or out of focus"), (Ink, "under ink"), (Fold, "folded") }
        .Where(defect => defect.Item1 > 0).Select(defect => $"{defect.Item1:N0} {defect.Item2}"));
}
