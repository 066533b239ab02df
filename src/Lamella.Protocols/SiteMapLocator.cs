namespace Lamella.Protocols;

/// <summary>
/// Where a site's map is when a study runs in simulation: <c>DATA/SITE/map.yaml</c>, its paths starting at <c>DATA/SITE</c>; or else beside
/// the study, <c>STUDY-FOLDER/STUDY-NAME/SITE.map.yaml</c>, its paths starting at <c>DATA</c>, which serves data that several sites share.
/// </summary>
internal static class SiteMapLocator
{
    /// <summary>The map's file and the folder its paths start at.</summary>
    /// <param name="study">Its short name.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>: neither place has one.</exception>
    public static (string MapFile, string Folder) Find(string studyFile, string study, SiteId site, string data)
    {
        var own = Path.Combine(data, site.Value, "map.yaml");
        if (File.Exists(own))
            return (own, Path.Combine(data, site.Value));
        var beside = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(studyFile))!, Beside(study, site));
        if (File.Exists(beside))
            return (beside, data);
        var folder = Path.GetDirectoryName(beside)!;
        var other = Directory.EnumerateDirectories(Path.GetDirectoryName(folder)!)
            .FirstOrDefault(d => File.Exists(Path.Combine(d, Path.GetFileName(beside))));
        throw new LamellaException(ErrorCodes.FileMissing, $"Site '{site}' has no map: neither '{own}' nor '{beside}' exists.",
            other is null ? "Write one of the two; docs/reference/tables.md shows how."
                : $"Maps are in a folder with the study's name. Use those of '{Path.GetFileName(other)}': "
                    + (Directory.Exists(folder) ? $"cp {other}/*.map.yaml {folder}" : $"cp -r {other} {folder}"));
    }

    /// <summary>Where a map beside the study is, relative to the study's folder.</summary>
    public static string Beside(string study, SiteId site) => Path.Combine(study, site.Value + ".map.yaml");
}
