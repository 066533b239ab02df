namespace Lamella.Pathology;

internal enum ResolutionSource
{
    /// <summary>The scanner's own property.</summary>
    Vendor,

    /// <summary>Resolution tags of the TIFF file.</summary>
    TiffTags,

    /// <summary>Set by the user for all slides without one.</summary>
    Option,

    /// <summary>Set by the user for this slide.</summary>
    Override,
}

/// <summary>The size of a level-0 pixel.</summary>
/// <param name="X">Horizontal micrometres per pixel.</param>
/// <param name="Y">Vertical micrometres per pixel.</param>
internal sealed record Resolution(double X, double Y, ResolutionSource Source)
{
    /// <summary>Ratio of a pixel's sides up to which it counts as square.</summary>
    internal const double MaxSquareAspect = 1.25;

    /// <summary>Gets the ratio of a pixel's longer side to its shorter one.</summary>
    internal double Aspect => Math.Max(X, Y) / Math.Min(X, Y);

    /// <summary>Gets the mean of both directions, um/px.</summary>
    public double Mean => (X + Y) / 2;

    /// <summary>
    /// Reads the resolution from a slide's properties: the vendor's um/px, or OME's physical size, or the TIFF tags with a unit. Returns
    /// null if all are missing.
    /// </summary>
    internal static Resolution? From(Func<string, string?> property) =>
        Pair(property("openslide.mpp-x"), property("openslide.mpp-y")) is var (x, y) ? new Resolution(x, y, ResolutionSource.Vendor)
            : FromOme(property("tiff.ImageDescription")) ?? FromTags(property);

    /// <summary>Reads the resolution of the first image in OME's metadata; null if it is missing.</summary>
    internal static Resolution? FromOme(string? description) =>
        OmeImage.ReadAll(description ?? "") is [var first, ..] ? first.Resolution : null;

    /// <summary>Reads the TIFF tags; null if they are missing or have no unit.</summary>
    internal static Resolution? FromTags(Func<string, string?> property)
    {
        double? micrometres = ImageJ.FindUnit(property("tiff.ImageDescription"))
            ?? property("tiff.ResolutionUnit") switch { "centimeter" => 10_000, "inch" => 25_400, _ => null };
        return micrometres is { } unit && Pair(property("tiff.XResolution"), property("tiff.YResolution")) is var (perX, perY)
            ? new Resolution(unit / perX, unit / perY, ResolutionSource.TiffTags)
            : null;
    }

    /// <summary>Converts a length; null if the unit is not a length. Without a unit it is in micrometres.</summary>
    internal static double? ToMicrometres(double? size, string? unit) => unit switch
    {
        "pm" => size / 1e6,
        "\u00c5" or "\u212b" => size / 1e4,
        "nm" => size / 1e3,
        // The letter mu is often lost or encoded twice.
        null or "" or "um" or "micron" or "microns" or "micrometer" or [.., '\u00b5' or '\u03bc' or '\ufffd' or '?', 'm'] => size,
        "mm" => size * 1e3,
        "cm" => size * 1e4,
        "in" or "inch" => size * 25_400,
        "m" => size * 1e6,
        _ => null,
    };

    private static (double X, double Y)? Pair(string? first, string? second) =>
        ParseNumber(first) is { } a && ParseNumber(second) is { } b && a > 0 && b > 0 ? (a, b) : null;

    internal static double? ParseNumber(string? text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value) ? value : null;
}
