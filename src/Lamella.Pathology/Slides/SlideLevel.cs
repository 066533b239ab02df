namespace Lamella.Pathology;

/// <summary>One level of a slide's pyramid; level 0 is the finest.</summary>
/// <param name="Width">Pixels per row.</param>
/// <param name="Height">Rows.</param>
/// <param name="ScaleX">Horizontal level-0 pixels per pixel of this level; a whole number if the level was made with one.</param>
/// <param name="ScaleY">Vertical level-0 pixels per pixel.</param>
internal readonly record struct SlideLevel(long Width, long Height, double ScaleX, double ScaleY)
{
    /// <summary>
    /// Creates a level. Scanners drop odd pixels when they reduce a level, so the quotient of the sizes is inexact (60,001 / 15,000); this
    /// uses the whole factor if one fits.
    /// </summary>
    public static SlideLevel Of(long width, long height, long width0, long height0) =>
        new(width, height, Scale(width0, width), Scale(height0, height));

    private static double Scale(long full, long reduced)
    {
        var quotient = full / (double)reduced;
        var whole = Math.Round(quotient);
        return Math.Abs((full / whole) - reduced) <= 1 ? whole : quotient;
    }
}
