namespace Lamella.Pathology;

/// <summary>Creates the errors for invalid region files.</summary>
internal static class RegionErrors
{
    private const string Export = "Export the objects again as GeoJSON from QuPath, or save them as XML from ASAP or ImageScope.";

    public static LamellaException Invalid(string fault, string remedy = Export, Exception? inner = null) =>
        new(ErrorCodes.RegionsInvalid, fault + ".", remedy, inner);

    /// <param name="limit">The limit with its unit.</param>
    public static LamellaException TooLarge(string limit) =>
        Invalid($"The region file has more than {limit}", "Simplify the polygons, or export fewer objects.");
}
