namespace Lamella.Pathology;

/// <summary>
/// Checks that a pyramid's levels show the same image. Failed conversions can leave black or outdated levels above a correct level 0, which
/// would silently give wrong masks and tiles.
/// </summary>
internal static class PyramidCheck
{
    private const int Probes = 4, Side = 16, Differs = 90, MaxCopyDifference = 16;

    /// <summary>
    /// Counts the levels, from level 0 on, whose mean colour agrees with level 0 at more than half of 16 places on the slide (within 90 of
    /// 255).
    /// </summary>
    public static int UsableLevels(ISlide slide)
    {
        if (slide.Levels.Count == 1)
            return 1;
        var base0 = Means(slide, 0, slide.Levels[1]);
        for (var i = 1; i < slide.Levels.Count; i++)
        {
            var means = Means(slide, i, slide.Levels[i]);
            if (means.Zip(base0).Count(pair => Math.Abs(pair.First - pair.Second) > Differs) > means.Length / 2)
                return i;
        }

        return slide.Levels.Count;
    }

    /// <summary>Returns true if the second level is a copy of the first: their mean colours agree closely at all 16 places.</summary>
    public static bool ShowsSame(ISlide slide) =>
        Means(slide, 0, slide.Levels[1]).Zip(Means(slide, 1, slide.Levels[1]), (a, b) => Math.Abs(a - b)).Max() <= MaxCopyDifference;

    /// <summary>Gets the mean grey of a patch in the middle of each cell of a grid, read from one level.</summary>
    private static double[] Means(ISlide slide, int index, SlideLevel coarse)
    {
        var level = slide.Levels[index];
        // At level 0, the patch covers about the same area as at the next level.
        int width = (int)Math.Min(level.Width, index == 0 ? Math.Min(256, Side * coarse.ScaleX) : Side),
            height = (int)Math.Min(level.Height, index == 0 ? Math.Min(256, Side * coarse.ScaleY) : Side);
        var pixels = new byte[width * height * 4];
        var means = new double[Probes * Probes];
        for (var i = 0; i < means.Length; i++)
        {
            var x = Math.Clamp((long)(level.Width * ((i % Probes) + 0.5) / Probes) - (width / 2), 0, level.Width - width);
            var y = Math.Clamp((long)(level.Height * ((i / Probes) + 0.5) / Probes) - (height / 2), 0, level.Height - height);
            slide.Read(index, x, y, width, height, pixels);
            long sum = 0;
            for (var at = 0; at < pixels.Length; at += 4)
                sum += pixels[at] + pixels[at + 1] + pixels[at + 2];
            means[i] = sum / 3.0 / (width * height);
        }

        return means;
    }
}
