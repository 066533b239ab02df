using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>Reads the magnification of the scanner's objective from a slide's metadata.</summary>
internal static partial class StatedMagnification
{
    /// <summary>Programs write 0 or 1 for an unknown magnification, and no light microscope has more than the second.</summary>
    private const double Min = 1.25, Max = 150;

    /// <summary>Reads it from a slide's properties, by OpenSlide's names; null if it is missing.</summary>
    public static double? From(Func<string, string?> property) =>
        Parse(property("openslide.objective-power")) ?? FromDescription(property("tiff.ImageDescription") ?? "");

    /// <summary>Reads it from the description of a TIFF file; null if it is missing, or if the file lists several objectives.</summary>
    public static double? FromDescription(string description)
    {
        var stated = Statement().Matches(description).Select(match => Parse(match.Groups[1].Value)).Distinct().ToList();
        return stated.Count == 1 ? stated[0] : null;
    }

    /// <summary>Parses a magnification; null if no objective has it.</summary>
    public static double? Parse(string? text)
    {
        var magnification = Resolution.ParseNumber(text);
        return magnification is >= Min and <= Max ? magnification : null;
    }

    /// <summary>Matches Aperio's key, which converters copy, and OME's attribute.</summary>
    [GeneratedRegex("""(?:AppMag = |NominalMagnification=["'])([0-9.]{1,12})""")]
    private static partial Regex Statement();
}
