namespace Lamella.Pathology;

/// <summary>The colour of a slide's empty glass, 1 to 255. Scanners differ in it.</summary>
internal readonly record struct GlassColour(int Red, int Green, int Blue)
{
    // Darker pixels outside the tissue mask are dirt, gaps or thin tissue.
    private const int MinGrey = 170;

    // What may be glass while no tissue is known: the least light, and the widest range of a colour's three values.
    private const int MinLight = 120, MaxTint = 60;

    // A pink tint is more likely that of pale tissue.
    private const int MaxPinkTint = 24;

    private const int SampledPixels = 4000;

    private static GlassColour White => new(255, 255, 255);

    /// <summary>Estimates the glass without a mask, as the upper quartile of light pixels that have little hue.</summary>
    public static GlassColour Estimate(RgbImage overview)
    {
        var candidates = new List<GlassColour>();
        var step = (overview.Width * overview.Height / SampledPixels) | 1;
        for (var at = 0; at < overview.Pixels.Length; at += 3 * step)
        {
            var rgb = overview.Pixels.AsSpan(at, 3);
            var (lowest, highest) = StainedPixel.Extremes(rgb[0], rgb[1], rgb[2]);
            var maxTint = rgb[1] == lowest ? MaxPinkTint : MaxTint;
            if (lowest >= MinLight && highest - lowest <= maxTint && !StainedPixel.IsWhite(rgb[0], rgb[1], rgb[2]))
                candidates.Add(new GlassColour(rgb[0], rgb[1], rgb[2]));
        }

        if (candidates.Count == 0)
            return White;
        return new GlassColour(GetQuartile(one => one.Red), GetQuartile(one => one.Green), GetQuartile(one => one.Blue));

        int GetQuartile(Func<GlassColour, int> channel) => candidates.Select(channel).Order().ElementAt(3 * candidates.Count / 4);
    }

    /// <summary>Gets the median of bright pixels without tissue or ink; white if the slide has no such pixel.</summary>
    public static GlassColour Of(RgbImage overview, TissueMap tissue)
    {
        var (red, green, blue, count) = (new int[256], new int[256], new int[256], 0);
        for (int i = 0, at = 0; i < tissue.Pen.Length; i++, at += 3)
        {
            var (r, g, b) = (overview.Pixels[at], overview.Pixels[at + 1], overview.Pixels[at + 2]);
            if (tissue.Mask.Tissue[i] || tissue.Pen[i] || StainedPixel.Grey(r, g, b) < MinGrey)
                continue;
            red[r]++;
            green[g]++;
            blue[b]++;
            count++;
        }

        return count == 0 ? White : new GlassColour(Median(red, count), Median(green, count), Median(blue, count));
    }

    private static int Median(int[] histogram, int count)
    {
        var (value, below) = (0, histogram[0]);
        while (2 * below < count)
            below += histogram[++value];
        return value;
    }
}
