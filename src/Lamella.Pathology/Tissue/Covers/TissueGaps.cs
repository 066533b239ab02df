namespace Lamella.Pathology;

/// <summary>
/// Takes the colour of the glass from the gaps between cells, where a slide shows hardly any glass. A region that was cut out onto white
/// keeps the dim light of its scanner. Against that white, dense tissue would seem to lie under ink. Contracts rely on the limits.
/// </summary>
internal static class TissueGaps
{
    // In levels of 255. A lighter ground may be filled in. No scanner's glass is dimmer than the second.
    private const int MinGround = 250, MinGlass = 170;

    // Bare glass is within so many levels of the estimate. H&E lets so many more levels of red and of blue pass than of green.
    private const int GlassTolerance = 6, MinPurple = 10;

    /// <summary>With a smaller share of bare glass, the estimate may be the blurred outline of a region.</summary>
    private const double MinGlassShare = 0.05;

    /// <summary>Gaps that let this share of the estimate's light pass confirm it.</summary>
    private const double MinConfirmingLight = 0.9;

    /// <summary>Dense tissue has few open gaps, so only the lightest tenth of the looks stands for glass.</summary>
    private const double GapQuantile = 0.9;

    private const int SampledPixels = 16_000, MaxLooks = 48;

    /// <summary>Gets the colour of the glass that the tissue was scanned on.</summary>
    /// <param name="estimate">The colour that the overview suggests.</param>
    public static GlassColour CorrectGlass(GlassColour estimate, RgbImage overview, double micronsPerPixel, CloseUp closeUp)
    {
        var sample = SamplePixels(overview);
        var bareCount = sample.Count(pixel => IsBareGlass(overview.Pixels.AsSpan(3 * pixel, 3), estimate));
        if (bareCount >= MinGlassShare * sample.Count)
            return estimate;

        // A close look must not reach the ground, or its blurred outline.
        var margin = (int)Math.Ceiling(CloseUp.Microns / 2 / micronsPerPixel) + 1;
        var places = sample.FindAll(pixel => IsInsideTissue(overview, pixel, margin));
        if (places.Count == 0)
            return estimate;

        var gaps = ReadGaps(overview, places, closeUp);
        var red = GetLevel(gaps, gap => gap.Red);
        var blue = GetLevel(gaps, gap => gap.Blue);
        if (Math.Max(red, blue) >= MinConfirmingLight * Math.Max(estimate.Red, estimate.Blue))
            return estimate;

        // Even a gap has a trace of stain, which absorbs green most.
        var green = Math.Max(GetLevel(gaps, gap => gap.Green), red);
        return new GlassColour(red, green, blue);
    }

    private static List<int> SamplePixels(RgbImage overview)
    {
        var count = overview.Width * overview.Height;
        var step = (count / SampledPixels) | 1;
        return [.. Enumerable.Range(0, count / step).Select(index => index * step)];
    }

    private static bool IsGround(ReadOnlySpan<byte> rgb) => rgb[0] >= MinGround && rgb[1] >= MinGround && rgb[2] >= MinGround;

    private static bool IsBareGlass(ReadOnlySpan<byte> rgb, GlassColour glass) => !IsGround(rgb)
        && Math.Abs(rgb[0] - glass.Red) <= GlassTolerance
        && Math.Abs(rgb[1] - glass.Green) <= GlassTolerance
        && Math.Abs(rgb[2] - glass.Blue) <= GlassTolerance;

    /// <summary>Gets whether a pixel, and eight around it, have the hue of H&amp;E. Most inks have another.</summary>
    private static bool IsInsideTissue(RgbImage overview, int pixel, int margin)
    {
        var (row, column) = Math.DivRem(pixel, overview.Width);
        if (row < margin || column < margin || row + margin >= overview.Height || column + margin >= overview.Width)
            return false;

        for (var y = row - margin; y <= row + margin; y += margin)
        {
            for (var x = column - margin; x <= column + margin; x += margin)
            {
                var rgb = overview.Row(y).Slice(3 * x, 3);
                if (Math.Min(rgb[0], rgb[2]) - rgb[1] < MinPurple)
                    return false;
            }
        }

        return true;
    }

    /// <summary>Reads the lightest spot at some of the places, which are evenly spread over the list.</summary>
    private static List<GlassColour> ReadGaps(RgbImage overview, List<int> places, CloseUp closeUp)
    {
        var looks = Math.Min(MaxLooks, places.Count);
        var gaps = new List<GlassColour>(looks);
        for (var look = 0; look < looks; look++)
        {
            var (y, x) = Math.DivRem(places[look * places.Count / looks], overview.Width);
            var lightest = closeUp.ReadLightest(((x + 0.5) / overview.Width, (y + 0.5) / overview.Height));
            gaps.Add(new GlassColour(lightest[0], lightest[1], lightest[2]));
        }

        return gaps;
    }

    private static int GetLevel(List<GlassColour> gaps, Func<GlassColour, int> channel)
    {
        var level = gaps.Select(channel).Order().ElementAt((int)(GapQuantile * gaps.Count));
        return Math.Max(level, MinGlass);
    }
}
