namespace Lamella.Pathology;

/// <summary>Reads what ImageJ and Fiji write into the description of a TIFF file.</summary>
internal static class ImageJ
{
    /// <summary>Finds the unit of the resolution tags, in micrometres; null if the description names no length.</summary>
    public static double? FindUnit(string? description) =>
        Find(description, "unit") is { Length: > 0 } unit ? Resolution.ToMicrometres(1, unit.Replace(@"\u00B5", "u")) : null;

    /// <summary>Gets the number of channels, each of which has a page.</summary>
    public static int CountChannels(string description) =>
        int.TryParse(Find(description, "channels"), CultureInfo.InvariantCulture, out var count) ? Math.Max(1, count) : 1;

    private static string? Find(string? description, string key) => description?.StartsWith("ImageJ=", StringComparison.Ordinal) is true
        ? description.Split('\n').FirstOrDefault(line => line.StartsWith(key + "=", StringComparison.Ordinal))?[(key.Length + 1)..].Trim()
        : null;
}
