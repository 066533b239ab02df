using System.Xml.Linq;

namespace Lamella.Worker;

/// <summary>Draws the scale bar of a picture of tissue.</summary>
internal static class ScaleBar
{
    private const double Thickness = 3;

    private static readonly int[] RoundFactors = [5, 2, 1];

    /// <summary>Gets the width in um of a pixel of a slide's finest level; null if unknown. Oblong pixels differ from their mean.</summary>
    public static double? GetMicronsAcross(CaseSlide slide) => slide.MicronsPerPixel * slide.Side / slide.Across;

    /// <summary>Draws the longest bar of a round length that fits, and its length beside it. Without a scale, it says so.</summary>
    /// <param name="y">The baseline of the text.</param>
    /// <param name="micronsPerUnit">um of tissue in one unit of the drawing; null if unknown.</param>
    public static XElement[] Draw(double x, double y, double maxWidth, double? micronsPerUnit)
    {
        if (micronsPerUnit is not { } scale)
            return [Svg.Text(x, y, "Scale unknown", "small")];

        var longest = maxWidth * scale;
        var power = Math.Pow(10, Math.Floor(Math.Log10(longest)));
        var microns = power * RoundFactors.FirstOrDefault(factor => factor * power <= longest, 1);
        var width = microns / scale;
        var length = microns >= 1000 ? $"{microns / 1000:0} mm" : $"{microns:0.###} \u00B5m";
        return [Svg.Rect(x, y - (2 * Thickness), width, Thickness, "scale-bar"), Svg.Text(x + width + 4, y, length, "strong small")];
    }
}
