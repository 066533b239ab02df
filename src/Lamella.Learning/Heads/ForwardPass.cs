namespace Lamella.Learning;

/// <summary>Options and results of one pass through a head.</summary>
internal sealed class ForwardPass
{
    /// <summary>Gets the options for prediction: no dropout, no tile scores.</summary>
    public static ForwardPass Prediction { get; } = new();

    /// <summary>Gets the dropout masks while training; null at prediction.</summary>
    public DropoutMasks? Masks { get; init; }

    /// <summary>
    /// Gets, where the rows are the tiles of several bags, 0 for each bag's own tiles and minus infinity for the others [bags, tiles].
    /// </summary>
    public Tensor? Owners { get; init; }

    /// <summary>Gets whether to compute tile scores; the last layer that has some sets <see cref="TileScores"/>.</summary>
    public bool Explains { get; init; }

    /// <summary>
    /// Gets whether to answer for every tile how the bag would do without it: layers that pool tiles give one row for each.
    /// </summary>
    public bool LeavesOneOut { get; init; }

    /// <summary>Gets or sets the scores per tile [n] or [n, columns]: attention, or the score that selects top and bottom tiles.</summary>
    public Tensor? TileScores { get; set; }

    /// <summary>Gets this training pass for joined bags with these numbers of tiles.</summary>
    public ForwardPass Join(int[] tileCounts)
    {
        var tiles = tileCounts.Sum();
        var owners = empty(tileCounts.Length, tiles);
        var mask = TensorMemory.Floats(owners);
        mask.Fill(float.NegativeInfinity);
        var at = 0;
        foreach (var count in tileCounts)
        {
            mask.Slice(at, count).Clear();
            at += tiles + count;
        }

        return new ForwardPass { Masks = Masks, Owners = owners };
    }
}
