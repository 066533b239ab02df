namespace Lamella.Pathology;

/// <summary>
/// Finds the tissue that a threshold misses: pale beside dark, fat, and the counterstain of an immunostain.
/// 1. <see cref="FaintStain"/> marks cells; those of solid tissue do not count, so that gaps between dark pieces stay glass.
/// 2. Gaps between the marks are filled, up to the size of a fat cell.
/// 3. What is then narrower than such a gap is dropped: fibres, and the edges of bubbles, ink and cover glass.
/// </summary>
internal static class PaleTissue
{
    // Radii of squares. A square of 104 um fits into no fat cell of up to 147 um.
    private const double GapMicrons = 48, SolidMicrons = 16;

    /// <param name="found">The tissue that the threshold has found.</param>
    /// <returns>True for each pixel to add.</returns>
    public static bool[] Find(RgbImage overview, PixelKind[] kinds, bool[] found, double micronsPerPixel)
    {
        var cells = new CoarseOverview(overview, micronsPerPixel);
        var gap = cells.GetRadius(GapMicrons);
        var thin = cells.GetRadius(SolidMicrons);
        var solid = cells.Grow(cells.Shrink(cells.Reduce(found), thin), thin + 1);

        var marks = FaintStain.Find(cells, kinds);
        PixelMasks.Fill(marks, false, solid);
        var pale = cells.Shrink(cells.Grow(marks, gap), gap);

        PixelMasks.Unite(solid, pale);
        var wide = cells.Grow(cells.Shrink(solid, gap), gap);
        PixelMasks.Intersect(wide, cells.Grow(pale, 1));
        return cells.Enlarge(wide);
    }
}
