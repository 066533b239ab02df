namespace Lamella.Pathology;

/// <summary>The quality of a tile, measured by <see cref="TileScorer"/>.</summary>
/// <param name="Focus">Contrast between neighbouring pixels, relative to that at half the resolution. Smooth pictures have 0.25.</param>
/// <param name="Ink">Share of the tile under ink, 0 to 1.</param>
/// <param name="Fold">Share of the tile that lets hardly any light through, 0 to 1.</param>
internal readonly record struct TileScore(float Focus, float Ink, float Fold)
{
    /// <summary>
    /// Minimum focus. Of 1,400 tiles of public H&amp;E two have less, both fat that is out of focus. Of 200 tiles at 0.5 um/px that were
    /// blurred by 1 um (standard deviation), all but one have less.
    /// </summary>
    public const float MinFocus = 0.32f;

    /// <summary>Share of the tile from which ink or a fold counts.</summary>
    public const float MinShare = 0.25f;

    /// <summary>Returns true if the tile has the defect.</summary>
    public bool Has(TileDefect defect) => defect switch
    {
        TileDefect.Blur => Focus < MinFocus,
        TileDefect.Ink => Ink >= MinShare,
        _ => Fold >= MinShare,
    };

    /// <summary>Gets the tile's defect; one that leaves the tile out comes first. Null for a sound tile.</summary>
    public TileDefect? FindDefect(IReadOnlyCollection<TileDefect> leaveOut)
    {
        TileDefect? found = null;
        foreach (var defect in Enum.GetValues<TileDefect>())
        {
            if (Has(defect) && leaveOut.Contains(defect))
                return defect;
            found ??= Has(defect) ? defect : null;
        }

        return found;
    }
}
