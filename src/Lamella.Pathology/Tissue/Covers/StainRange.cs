using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>
/// Tells whether a thin, stained section can have a colour. It works in absorbance, <c>-ln(light / light of the glass)</c>, whose
/// proportions do not depend on the amount of a dye (Beer-Lambert law). H&amp;E absorbs green most, and lets red or blue pass.
/// Contracts rely on the limits, so they must never change.
/// </summary>
internal sealed class StainRange
{
    // The absorbance of the light that passes best.
    private const float Dark = 0.75f, FaintlyDark = 0.6f, VeiledGap = 0.4f;

    // Melanin and an immunostain's brown absorb all light, and so may be darker.
    private const float BrownAllowance = 1.75f;

    // A third of the light passes.
    private const float Dense = 1.1f;

    // Two fifths of the light pass.
    private const float WideGap = 0.9f;

    // Below this, a colour is that of the glass.
    private const float Visible = 0.1f;

    // Gaps between red cells are reddish too, so a warm gap must absorb this much blue.
    private const float WarmGap = 0.6f;

    // Stray light in levels of 255, which keeps the absorbance of black finite.
    private const double StrayLight = 4;

    private readonly float[] ofRed, ofGreen, ofBlue;

    public StainRange(GlassColour glass)
    {
        ofRed = Tabulate(glass.Red);
        ofGreen = Tabulate(glass.Green);
        ofBlue = Tabulate(glass.Blue);
    }

    /// <summary>Compares the mean colour of a small area with that of tissue.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public ColourSigns Compare(ReadOnlySpan<byte> rgb)
    {
        var red = ofRed[rgb[0]];
        var green = ofGreen[rgb[1]];
        var blue = ofBlue[rgb[2]];
        var most = float.MaxNative(red, float.MaxNative(green, blue));
        if (most < Visible)
            return ColourSigns.None;

        var signs = CompareHue(red, green, blue);
        var darkness = GetDarkness(red, green, blue);
        if (darkness > Dark)
            signs |= ColourSigns.Dark;
        if (darkness > FaintlyDark)
            signs |= ColourSigns.FaintlyDark;
        if (most > Dense)
            signs |= ColourSigns.Dense;

        // Grey has the same absorbance in all channels, to within a fifth and the noise.
        if (darkness > Visible && most - darkness < (0.2f * most) + 0.02f)
            signs |= ColourSigns.Grey;
        return signs;
    }

    /// <summary>
    /// Gets whether an area lies under something, from its lightest spot. Even dense tissue has light gaps between its cells, while ink
    /// covers the gaps too.
    /// </summary>
    public bool IsCovered(ReadOnlySpan<byte> lightest)
    {
        var signs = Compare(lightest);
        if ((signs & (ColourSigns.Dense | ColourSigns.Cold)) != 0)
            return true;

        var blue = ofBlue[lightest[2]];
        if (signs.HasFlag(ColourSigns.FaintlyWarm) && blue > WarmGap)
            return true;
        return GetDarkness(ofRed[lightest[0]], ofGreen[lightest[1]], blue) > VeiledGap;
    }

    /// <summary>Does the same for the wider area of a close look, in which violet ink differs from the densest nuclei too.</summary>
    public bool IsWidelyCovered(ReadOnlySpan<byte> lightest) => IsCovered(lightest) || ofGreen[lightest[1]] > WideGap;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ColourSigns CompareHue(float red, float green, float blue)
    {
        var signs = ColourSigns.None;

        // In H&E, red is absorbed at most 0.85 times as much as green. A pale blue counterstain stays within the margin of 0.2.
        if (red > (0.9f * green) + 0.2f)
            signs |= ColourSigns.Cold;
        if (red > 0.85f * green && red > 1.25f * blue && red > 0.15f)
            signs |= ColourSigns.FaintlyCold;

        // Eosin absorbs less blue than this.
        if (blue < 0.25f || blue < 0.6f * green)
            return signs;

        // Blood and pigment absorb more blue, but also at least a third as much red.
        if (blue > (3 * red) + 0.3f)
            signs |= ColourSigns.Warm;
        if (blue > 2.3f * red)
            signs |= ColourSigns.FaintlyWarm;
        return signs;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static float GetDarkness(float red, float green, float blue)
    {
        var isBrown = blue > green && green > red && red < 0.75f * blue;
        return isBrown ? red / BrownAllowance : float.MinNative(red, float.MinNative(green, blue));
    }

    /// <summary>The values are rounded, so that every machine has the same.</summary>
    private static float[] Tabulate(int glass)
    {
        var absorbances = new float[byte.MaxValue + 1];
        for (var level = 0; level < glass; level++)
            absorbances[level] = (float)Math.Round(Math.Log((glass + StrayLight) / (level + StrayLight)), 3);
        return absorbances;
    }
}
