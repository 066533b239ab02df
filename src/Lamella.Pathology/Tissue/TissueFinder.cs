using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>Finds tissue on an overview of a slide.</summary>
internal static class TissueFinder
{
    // An overview has at most this many pixels a side, so that sums over it fit their types.
    private const int MaxSide = 30_000;

    /// <summary>
    /// Finds tissue.
    /// 1. Pure black, pure white, pen ink and the edges of glass are taken out, before they can move a threshold.
    /// 2. A border is painted in the mean colour, against the edges of cover glass and label; it is never wider than a fiftieth of the
    /// shorter side.
    /// 3. Otsu's threshold over what is left divides dark (or saturated) from bright; <see cref="TissueRule"/> says which of it is tissue.
    /// 4. The mask is dilated, and what was taken out is cleared again.
    /// 5. The methods for pale stains add <see cref="PaleTissue"/>, and regions add what is outlined as tissue.
    /// 6. What regions forbid is cleared, and small objects are dropped.
    /// 7. Cuts are told apart by the gaps between them.
    /// </summary>
    /// <param name="overview">The whole slide, small: at about 8 um/px, finer for small specimens.</param>
    /// <param name="regions">Regions that a person drew, on the same pixels; optional.</param>
    /// <param name="closeUp">Reads doubtful places from the slide; null to judge by the overview alone.</param>
    internal static TissueMap Find(RgbImage overview, double micronsPerPixel, TissueOptions options, RegionMask? regions = null,
        CloseUp? closeUp = null)
    {
        var (width, height) = (overview.Width, overview.Height);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Math.Max(width, height), MaxSide);
        ArgumentOutOfRangeException.ThrowIfNotEqual(overview.Pixels.Length, width * height * 3);
        if (!(micronsPerPixel > 0 && double.IsFinite(micronsPerPixel)))
            throw new ArgumentOutOfRangeException(nameof(micronsPerPixel), micronsPerPixel, "must be a positive number");
        if (regions is not null && (regions.Width != width || regions.Height != height))
            throw new ArgumentException("the regions are on another grid than the overview", nameof(regions));

        var kinds = FindBlackAndWhite(overview);
        var black = kinds.AsSpan().Count(PixelKind.Black);
        var white = kinds.AsSpan().Count(PixelKind.White);
        var covers = SlideCovers.Find(overview, micronsPerPixel, options.Method, closeUp);
        var pen = covers?.Pen ?? PenInk.Find(overview, kinds, micronsPerPixel);
        TakeOut(kinds, pen, covers?.Edges ?? [], regions);

        var mask = Threshold(overview, kinds, options);
        Dilation.Disk(mask, width, height, options.Dilation);
        for (var i = 0; i < mask.Length; i++)
            mask[i] &= kinds[i] is PixelKind.Usable;
        if (options.Method is TissueMethod.Adaptive or TissueMethod.Structure or TissueMethod.Gaps)
            Add(mask, kinds, PaleTissue.Find(overview, kinds, mask, micronsPerPixel));
        if (regions is not null && regions.Tissue.Contains(true))
            Add(mask, kinds, regions.Tissue);
        var tissue = mask.AsSpan().Count(true);
        var ink = pen.AsSpan().Count(true);
        if (regions is not null)
            PixelMasks.Fill(mask, false, regions.Allowed, state: false);
        PixelObjects.RemoveSmall(mask, width, height, options.MinObjectPixels);
        var (cuts, count) = Cuts.Number(mask, width, height, options.CutGap / micronsPerPixel);
        var found = new TissueMask(width, height, mask, cuts, count);
        return new TissueMap(
            found,
            ink == 0 ? 0 : ink / (double)(ink + tissue),
            black / (double)kinds.Length,
            white / (double)kinds.Length,
            pen,
            found.Count,
            found.Count * micronsPerPixel * micronsPerPixel / 1e6)
        {
            Covers = covers,
        };
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static PixelKind[] FindBlackAndWhite(RgbImage overview)
    {
        var pixels = overview.Pixels;
        var kinds = new PixelKind[overview.Width * overview.Height];
        for (int i = 0, at = 0; i < kinds.Length; i++, at += 3)
        {
            if (StainedPixel.IsBlack(pixels[at], pixels[at + 1], pixels[at + 2]))
                kinds[i] = PixelKind.Black;
            else if (StainedPixel.IsWhite(pixels[at], pixels[at + 1], pixels[at + 2]))
                kinds[i] = PixelKind.White;
        }

        return kinds;
    }

    /// <summary>Takes out ink, edges and excluded regions. What a person has outlined as tissue is no edge.</summary>
    private static void TakeOut(PixelKind[] kinds, bool[] pen, bool[] edges, RegionMask? regions)
    {
        foreach (var pixel in PixelMasks.List(pen).Where(pixel => kinds[pixel] is PixelKind.Usable))
            kinds[pixel] = PixelKind.Pen;
        foreach (var pixel in PixelMasks.List(edges).Where(pixel => regions?.Tissue[pixel] is not true))
            kinds[pixel] = PixelKind.Excluded;
        if (regions is not null)
            PixelMasks.Fill(kinds, PixelKind.Excluded, regions.Excluded);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static bool[] Threshold(RgbImage overview, PixelKind[] kinds, TissueOptions options)
    {
        var (width, height, pixels) = (overview.Width, overview.Height, overview.Pixels);
        var mask = new bool[kinds.Length];
        var picture = new OverviewStatistics(overview, kinds, options.Method);
        if (picture.Usable == 0)
            return mask;
        var border = Math.Min(options.Border, Math.Min(width, height) / 50);
        var mean = picture.MeanColour(0, 255);
        var (red, green, blue) = ((byte)Math.Round(mean.Red), (byte)Math.Round(mean.Green), (byte)Math.Round(mean.Blue));
        var painted = OverviewStatistics.Level(red, green, blue, options.Method);
        var rule = TissueRule.Of(picture, options.Method, Painted(picture, width, height, border, painted));

        // Where the mean colour is glass the border is glass; where it is tissue, the border is what it was.
        var margin = rule.IsTissue(painted, red, green, blue) ? 0 : border;
        var levels = picture.Levels;
        for (var y = margin; y < height - margin; y++)
        {
            var end = ((y + 1) * width) - margin;
            for (var i = (y * width) + margin; i < end; i++)
            {
                if (kinds[i] is PixelKind.Usable)
                    mask[i] = rule.IsTissue(levels[i], pixels[i * 3], pixels[(i * 3) + 1], pixels[(i * 3) + 2]);
            }
        }

        return mask;
    }

    /// <summary>The histogram of levels, in which the usable pixels of the border have the level of the mean colour.</summary>
    private static long[] Painted(OverviewStatistics picture, int width, int height, int border, byte level)
    {
        var histogram = (long[])picture.Counts.Clone();
        for (var y = 0; y < height; y++)
        {
            var edge = y < border || y >= height - border;
            for (var x = 0; x < width; x++)
            {
                if (!edge && x == border)
                    x = width - border;
                var i = (y * width) + x;
                if (x >= width || picture.Kinds[i] is not PixelKind.Usable)
                    continue;
                histogram[picture.Levels[i]]--;
                histogram[level]++;
            }
        }

        return histogram;
    }

    /// <summary>Adds an area. It may be pure white, as the inside of fat cells is where a scanner clips bright glass.</summary>
    private static void Add(bool[] mask, PixelKind[] kinds, ReadOnlySpan<bool> area)
    {
        for (var i = 0; i < mask.Length; i++)
            mask[i] |= area[i] && kinds[i] is PixelKind.Usable or PixelKind.White;
    }
}
