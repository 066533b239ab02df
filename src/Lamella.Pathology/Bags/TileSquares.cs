namespace Lamella.Pathology;

/// <summary>Where the tiles of a bag are, in level-0 pixels.</summary>
/// <param name="Corners">The x and y of each tile's top-left corner.</param>
internal sealed record TileSquares(int[] Corners, double Side)
{
    /// <summary>Tiles at the edge of a section, and those on fat, may miss its mask. Those of another slide do so more often.</summary>
    private const double MinShareOnTissue = 0.75;

    /// <summary>TRIDENT keeps a tile that only touches tissue.</summary>
    private const double MinTissueOfTile = 0.01;

    /// <summary>Gets the width of the slide as the bag states it; null if it does not.</summary>
    public double? SlideWidth { get; init; }

    /// <summary>Says why these cannot be the tiles of a slide; null if they fit it.</summary>
    /// <param name="tissue">The mask of the whole slide.</param>
    public string? FindMisfit(SlideInfo slide, TissueMask tissue)
    {
        if (SlideWidth is { } stated && stated != slide.Width)
            return $"its features are of a slide that is {stated:N0} pixels wide, and the slide has {slide.Width:N0}";

        // TRIDENT also tiles the holes in tissue.
        tissue = tissue.FillHoles();
        var share = GetShareOnTissue(slide, tissue, factor: 1);
        if (share < MinShareOnTissue)
            return $"only {100 * share:0} % of its tiles lie on the slide's tissue";

        // Coordinates of a coarser level crowd into a corner, where there may be tissue too. Enlarged, they fit no worse.
        var fitsEnlarged = Corners.Length > 2 && GetShareOnTissue(slide, tissue, factor: 2) >= share;
        var isInCorner = Corners.Chunk(2).All(at => 2 * at[0] < slide.Width && 2 * at[1] < slide.Height);
        if (fitsEnlarged && isInCorner)
            return "its tiles lie in one corner of the slide, as if they were counted at a lower resolution";
        return null;
    }

    /// <param name="factor">By how much all positions and sizes are enlarged.</param>
    private double GetShareOnTissue(SlideInfo slide, TissueMask tissue, double factor)
    {
        var across = factor * tissue.Width / slide.Width;
        var down = factor * tissue.Height / slide.Height;
        var shares = Corners.Chunk(2)
            .Select(at => tissue.Share(at[0] * across, at[1] * down, (at[0] + Side) * across, (at[1] + Side) * down));
        return shares.Average(share => share >= MinTissueOfTile ? 1 : 0);
    }
}
