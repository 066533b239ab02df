namespace Lamella.Pathology;

/// <summary>An open slide and its findings; if it could not be opened, only the findings.</summary>
internal sealed class ExaminedSlide : IDisposable
{
    /// <summary>Gets the open slide; null if it could not be opened.</summary>
    public ISlide? Slide { get; init; }

    /// <summary>Gets its thumbnail; null if unreadable.</summary>
    public Overview? Overview { get; init; }

    public TissueMap? Tissue { get; init; }

    /// <summary>Gets the measurements.</summary>
    public SlideMeasures Measures { get; init; } = new();

    /// <summary>Gets the findings, worst first.</summary>
    public IReadOnlyList<Finding> Findings { get; init; } = [];

    /// <summary>Gets the worst finding's verdict.</summary>
    public SlideVerdict Verdict => Findings.Count == 0 ? SlideVerdict.Ok : Findings.Max(finding => finding.Verdict);

    /// <summary>Gets the tiles to encode; empty if the slide is refused.</summary>
    public IReadOnlyList<GridTile> Tiles { get; init; } = [];

    /// <summary>Gets the tiles beyond the budget, which replace bad ones in this order.</summary>
    public IReadOnlyList<GridTile> Reserve { get; init; } = [];

    /// <summary>Gets the defects for which a tile is left out.</summary>
    public IReadOnlyList<TileDefect> LeaveOut { get; init; } = [];

    /// <summary>Gets the width of a tile in level-0 pixels.</summary>
    public double TileWidth { get; init; }

    /// <summary>Gets the height of a tile in level-0 pixels.</summary>
    public double TileHeight { get; init; }

    /// <summary>Gets the label of each tile, and then of each in the reserve; null without labels.</summary>
    public byte[]? TileTruth { get; init; }

    /// <summary>Gets the number of usable levels.</summary>
    public int UsableLevels { get; init; } = int.MaxValue;

    /// <summary>Gets the normaliser for the contract's stains; null for none.</summary>
    public StainNormaliser? Normaliser { get; init; }

    /// <summary>Creates a scorer for the slide's tiles; null if the contract does not score tiles.</summary>
    public Func<TileScorer>? CreateScorer { get; init; }

    /// <summary>Gets the tiles read to measure the speed, and the time taken; none if not measured.</summary>
    public (int Tiles, TimeSpan Time) Sampled { get; init; }

    /// <summary>Gets whether an existing bag is whole and was made from the same tiles, with the same labels.</summary>
    /// <param name="path">The bag's file.</param>
    public bool HasTilesOf(string path)
    {
        try
        {
            return HasTilesOf(BagFile.Read(path), BagFile.ReadScores(path));
        }
        catch (LamellaException)
        {
            return false;
        }
    }

    private bool HasTilesOf(FeatureBag bag, IReadOnlyList<ScoredTile> scores)
    {
        var numbers = Tiles.Index().ToDictionary(tile => (tile.Item.X, tile.Item.Y), tile => tile.Index);
        List<(int X, int Y)> places = scores.Count > 0 ? [.. scores.Select(tile => (tile.X, tile.Y))]
            : [.. bag.Coordinates!.Chunk(2).Select(place => (place[0], place[1]))];
        return places.Count == Tiles.Count && places.All(numbers.ContainsKey)
            && Enumerable.Range(0, bag.Count).All(row => bag.TileLabels?[row] == TileTruth?[numbers[places[row]]]);
    }

    public void Dispose() => Slide?.Dispose();
}
