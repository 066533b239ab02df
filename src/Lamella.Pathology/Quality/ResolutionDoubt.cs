namespace Lamella.Pathology;

/// <summary>Compares a slide's resolution with its stated magnification, and with what scanners have. It changes no resolution.</summary>
internal static class ResolutionDoubt
{
    /// <summary>A pixel has about this size divided by the magnification: 0.5 um at 20x, and 0.25 um at 40x.</summary>
    private const double MicronsAtOneTimes = 10;

    /// <summary>Scanners of one magnification differ by less than this factor, and neighbouring magnifications by 2.</summary>
    private const double MaxUsualFactor = 1.5;

    /// <summary>Some scanners have pixels that are so many times finer than usual, such as 0.24 um with a 20x objective.</summary>
    private const double MaxFinerFactor = 2.5;

    /// <summary>An export at a half or a quarter of the size often keeps the magnification of the scan.</summary>
    private const double MaxExportFactor = 5;

    /// <summary>The pixel of a 100x oil objective in micrometres.</summary>
    private const double MinUsualMicrons = 0.1;

    private const string Remedy = "Ask the scanner's operator for the size of a pixel, and set it in a table of overrides.";

    /// <summary>Gets the finding on a resolution that may be wrong; null if nothing contradicts it.</summary>
    /// <param name="magnification">What the file states; null for nothing.</param>
    public static Finding? Find(Resolution used, double? magnification)
    {
        if (magnification is { } stated)
            return Compare(used, stated);
        if (used.Mean >= MinUsualMicrons || used.Source is ResolutionSource.Override)
            return null;

        return new Finding(FindingCodes.OtherResolution, SlideVerdict.Warning,
            $"The resolution of {used.Mean:0.####} um/px may be wrong, because it is finer than that of a 100x objective. {Remedy}");
    }

    /// <summary>Says which resolution a magnification suggests, as a sentence.</summary>
    public static string DescribeUsual(double magnification) =>
        $"The file states the magnification {magnification:0.##}x, which usually means about {MicronsAtOneTimes / magnification:0.##} "
            + "um/px.";

    private static Finding? Compare(Resolution used, double magnification)
    {
        var usual = MicronsAtOneTimes / magnification;
        var coarser = used.Mean / usual;
        var finer = usual / used.Mean;
        var isGiven = used.Source is ResolutionSource.Option or ResolutionSource.Override;
        var maxFiner = isGiven ? MaxUsualFactor : MaxFinerFactor;
        if (coarser <= MaxUsualFactor && finer <= maxFiner)
            return null;

        var words = $"{DescribeUsual(magnification)} The resolution that applies is {used.Mean:0.####} um/px.";

        // The scanner's own value, and one that a person has set for this slide, count for more than the magnification.
        var isTrusted = used.Source is ResolutionSource.Vendor or ResolutionSource.Override;
        if (isTrusted && coarser <= MaxExportFactor && finer <= MaxFinerFactor)
            return new Finding(FindingCodes.OtherResolution, SlideVerdict.Ok, $"{words} A table of overrides can correct it.");
        return new Finding(FindingCodes.OtherResolution, SlideVerdict.Warning, $"{words} {Remedy}");
    }
}
