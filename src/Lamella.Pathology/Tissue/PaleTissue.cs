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
        var (gap, thin) = (Radius(GapMicrons), Radius(SolidMicrons));
        var solid = Grow(Shrink(cells.Reduce(found), thin), thin + 1);
        var pale = Shrink(Grow(Combine(FaintStain.Find(cells, kinds), solid, (stain, dark) => stain && !dark), gap), gap);
        var wide = Grow(Shrink(Combine(solid, pale, (dark, light) => dark || light), gap), gap);
        return cells.Enlarge(Combine(Grow(pale, 1), wide, (near, isWide) => near && isWide));

        int Radius(double microns) => (int)Math.Clamp(Math.Round(microns / cells.Microns), 1, cells.Width + cells.Height);

        bool[] Grow(bool[] mask, int radius)
        {
            Dilation.Square(mask, cells.Width, cells.Height, radius);
            return mask;
        }

        bool[] Shrink(bool[] mask, int radius) => Invert(Grow(Invert(mask), radius));
    }

    /// <summary>Combines two masks into the first.</summary>
    private static bool[] Combine(bool[] mask, bool[] other, Func<bool, bool, bool> combine)
    {
        for (var i = 0; i < mask.Length; i++)
            mask[i] = combine(mask[i], other[i]);
        return mask;
    }

    private static bool[] Invert(bool[] mask) => Combine(mask, mask, (isSet, _) => !isSet);
}
