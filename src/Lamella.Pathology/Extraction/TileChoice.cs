namespace Lamella.Pathology;

/// <summary>
/// Fills each place in a slide's budget with a sound tile: its own, or the next sound one of the reserve. Readers may fill the places in
/// any order, since together they always use the same beginning of the reserve. Tiles are numbered with the reserve last.
/// </summary>
internal sealed class TileChoice(ExaminedSlide slide)
{
    private readonly int[] tileOfPlace = [.. Enumerable.Range(0, slide.Tiles.Count)];
    private readonly TileScore?[] scores = new TileScore?[slide.Tiles.Count + slide.Reserve.Count];
    private int lastTaken = slide.Tiles.Count - 1;

    public GridTile this[int tile] => tile < slide.Tiles.Count ? slide.Tiles[tile] : slide.Reserve[tile - slide.Tiles.Count];

    public GridTile GetTileAt(int place) => this[tileOfPlace[place]];

    public bool IsFilled(int place) => IsSound(tileOfPlace[place]);

    /// <summary>Records the score of a place's tile. Thread-safe for different places.</summary>
    /// <returns>Whether the place got another tile, which must be scored in turn.</returns>
    public bool ReplaceIfBad(int place, TileScore score)
    {
        scores[tileOfPlace[place]] = score;
        if (IsFilled(place))
            return false;

        var next = Interlocked.Increment(ref lastTaken);
        if (next >= scores.Length)
            return false;

        tileOfPlace[place] = next;
        return true;
    }

    /// <summary>Lists the rows of the bag, in the order of their tiles.</summary>
    public List<(int Place, int Tile)> ListRows() => [.. tileOfPlace.Index().Where(row => IsSound(row.Item)).OrderBy(row => row.Item)];

    /// <summary>Lists the scored tiles, those in the bag first.</summary>
    public List<ScoredTile> ListScores()
    {
        var scored = Enumerable.Range(0, scores.Length).Where(tile => scores[tile] is not null).OrderByDescending(IsSound);
        return [.. scored.Select(tile => new ScoredTile(this[tile].X, this[tile].Y, scores[tile]!.Value, IsSound(tile)))];
    }

    private bool IsSound(int tile) => scores[tile] is not { } score || !slide.LeaveOut.Any(score.Has);
}
