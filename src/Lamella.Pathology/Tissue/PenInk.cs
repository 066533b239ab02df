using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>
/// Pen ink on the cover glass: blue, green, black or red. Ink differs from stained tissue in hue: haematoxylin and eosin, and every mixture
/// of them, absorb green most, and red least but for deep haematoxylin. A pixel is ink when it has one of four hues (below), and it only
/// counts in a piece of at least <see cref="MinStrokeSquareMillimetres"/>: no pen draws smaller, but nuclei and pigment are that small.
/// </summary>
/// <remarks>
/// Stains that are blue or green themselves (Alcian blue, light green) have the hue of ink and are taken for it; the share of ink then says
/// so. Only the contracts of earlier releases use this rule; <see cref="InkFinder"/> serves new ones.
/// </remarks>
internal static class PenInk
{
    /// <summary>Smallest stroke in square millimetres: a dot of .16 mm.</summary>
    public const double MinStrokeSquareMillimetres = 0.02;

    /// <summary>Ink fades out over this width, in micrometres; as much around each stroke belongs to it.</summary>
    public const double RimMicrometres = 24;

    /// <summary>Whether a colour is that of ink.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool IsInk(byte red, byte green, byte blue) =>
        IsGreen(red, green, blue) || IsBlue(red, green, blue) || IsBlack(red, green, blue) || IsRed(red, green, blue);

    /// <summary>Finds the strokes on an overview, with their rim.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool[] Find(RgbImage overview, PixelKind[] kinds, double micronsPerPixel)
    {
        var pixels = overview.Pixels;
        var ink = new bool[kinds.Length];
        for (int i = 0, at = 0; i < kinds.Length; i++, at += 3)
            ink[i] = kinds[i] is PixelKind.Usable && IsInk(pixels[at], pixels[at + 1], pixels[at + 2]);
        KeepStrokes(ink, overview.Width, overview.Height, micronsPerPixel);
        return ink;
    }

    /// <summary>
    /// Blue: red is absorbed most, and the colour is strong. Bluish haematoxylin lets red pass as green does, or is pale.
    /// </summary>
    private static bool IsBlue(byte red, byte green, byte blue) => blue - red >= 60 && green - red >= 8;

    /// <summary>Green: the green channel is the brightest.</summary>
    private static bool IsGreen(byte red, byte green, byte blue) => green - red >= 25 && green - blue >= -10;

    /// <summary>Black: dark and without colour, where dark nuclei stay violet.</summary>
    private static bool IsBlack(byte red, byte green, byte blue)
    {
        var isDark = red < 80 && green < 80 && blue < 80;
        if (!isDark)
            return false;

        var (lowest, highest) = StainedPixel.Extremes(red, green, blue);
        return highest - lowest < 20;
    }

    /// <summary>
    /// Red: green and blue are absorbed alike and nearly wholly, and red hardly. Eosin lets half of the blue pass; blood comes near, but
    /// its red is darker (at 8 um/px a lake of it is about 195, 52, 64).
    /// </summary>
    private static bool IsRed(byte red, byte green, byte blue) => red - green >= 155 && red - blue >= 135 && Math.Abs(green - blue) <= 30;

    /// <summary>Keeps pieces that a pen can draw and adds their rim; the others are cleared.</summary>
    public static void KeepStrokes(bool[] ink, int width, int height, double micronsPerPixel)
    {
        var pixels = MinStrokeSquareMillimetres * 1e6 / (micronsPerPixel * micronsPerPixel);
        if (PixelObjects.RemoveSmall(ink, width, height, (int)Math.Min(Math.Ceiling(pixels), int.MaxValue)) > 0)
            Dilation.Square(ink, width, height, Math.Max(1, (int)Math.Round(RimMicrometres / micronsPerPixel)));
    }
}
