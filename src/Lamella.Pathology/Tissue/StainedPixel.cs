using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>
/// Whether a pixel is stained by its own colour, without a threshold from the picture. Glass is near white; where it is tinted it is
/// yellow, green or blue, but never the magenta of H&amp;E. So a pixel is stained when green is its lowest value and its values range over
/// at least 20 levels, or they range over at least 40 whatever the hue, or its grey level is under 170, where no scanner leaves glass.
/// </summary>
internal static class StainedPixel
{
    private const int MagentaRange = 20, AnyRange = 40, DarkGrey = 170;

    private const int MaxBlack = 10, MinWhite = 254;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool IsStained(byte red, byte green, byte blue)
    {
        var (lowest, highest) = Extremes(red, green, blue);
        var range = highest - lowest;
        return (range >= AnyRange) | ((range >= MagentaRange) & (green == lowest)) | (Grey(red, green, blue) < DarkGrey);
    }

    /// <summary>Gets whether a pixel is as black as an area that was not scanned.</summary>
    public static bool IsBlack(byte red, byte green, byte blue) => green < MaxBlack && red < MaxBlack && blue < MaxBlack;

    /// <summary>Gets whether a pixel is as white as an area that was filled in, or clipped.</summary>
    public static bool IsWhite(byte red, byte green, byte blue) => green >= MinWhite && red >= MinWhite && blue >= MinWhite;

    /// <summary>Gets the lowest and the highest of three values without a branch, which a sensor's noise makes unpredictable.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static (int Lowest, int Highest) Extremes(byte red, byte green, byte blue)
    {
        var below = Negative(red - green);
        int low = green + below, high = red - below;
        return (blue + Negative(low - blue), high - Negative(high - blue));

        static int Negative(int value) => value & (value >> 31);
    }

    /// <summary>Grey level, 0 to 255, with the weights of ITU-R BT.601.</summary>
    public static byte Grey(byte red, byte green, byte blue) => (byte)(((77 * red) + (150 * green) + (29 * blue) + 128) >> 8);
}
