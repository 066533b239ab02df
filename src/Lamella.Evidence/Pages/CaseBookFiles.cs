using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>Tells the files that Lamella writes into a folder of cases from those of a user. It opens only the mark.</summary>
internal sealed partial class CaseBookFiles(string folder)
{
    /// <summary>Name of the list of cases, which is the first file of a page.</summary>
    public const string Index = "cases.js";

    /// <summary>Name of the folder with the maps for QuPath.</summary>
    public const string QuPath = "qupath";

    /// <summary>Name of the script in it that shows them.</summary>
    public const string QuPathScript = "show-map.groovy";

    /// <summary>Extension of a map's first file; a user's own annotations have no such file beside them.</summary>
    public const string WorldFile = ".pgw";

    /// <summary>Name of the list that says whose tissue each figure shows.</summary>
    public const string FigurePatients = "figure-patients.csv";

    /// <summary>Name of the mark: the hashes of the studies whose purge deletes the files, one a line.</summary>
    private const string Mark = "purged-with.txt";

    private const int MaxMarkBytes = 1 << 16;

    /// <summary>Gets the names of the page's files that do not depend on the cases.</summary>
    public static ImmutableArray<string> Viewer { get; } =
    [
        CasesJob.Page, StyleSheet.Name, "viewer.css", "viewer.js", "elements.js", "case-list.js", "slide-view.js", "proof.js",
        "openseadragon.min.js", "openseadragon-license.txt",
    ];

    /// <summary>Gets whether the folder contains a page, complete or not.</summary>
    public bool HasPage => File.Exists(PathOf(Index));

    /// <summary>Gets whether Lamella has written into the folder.</summary>
    public bool IsUsed => HasPage || File.Exists(PathOf(ModelJob.Predictions)) || File.Exists(PathOf(Mark));

    /// <summary>Reads the hashes of the studies whose purge deletes the files.</summary>
    public IReadOnlyList<string> ReadStudies()
    {
        using var file = JobFolder.OpenRegularFile(PathOf(Mark));
        if (file is not { Length: <= MaxMarkBytes })
            return [];
        using var reader = new StreamReader(file);
        return reader.ReadToEnd().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Replaces the studies whose purge deletes the files.</summary>
    public void MarkFor(IEnumerable<string> studies)
    {
        if (string.Concat(studies.Select(study => study + "\n")) is { Length: > 0 } text)
            DurableFile.ReplaceText(PathOf(Mark), text);
        else
            DurableFile.Delete(PathOf(Mark));
    }

    /// <summary>Deletes the page's files about patients, and the folders that are empty without them.</summary>
    /// <param name="kept">Names of those that stay; the files of a slide's pyramid, of its map, or of a figure have one name.</param>
    public void DeletePatientsExcept(IReadOnlySet<string> kept) => PageFiles.Delete(folder, [.. ListPatientFiles(kept)]);

    /// <summary>
    /// Lists all that Lamella wrote, if the folder is marked for a study. A file by which others are recognised comes after them, so that
    /// an interrupted deletion can resume.
    /// </summary>
    public IReadOnlyList<string> ListFor(string study)
    {
        if (!ReadStudies().Contains(study))
            return [];
        string[] page = HasPage ? [.. Viewer, $"{QuPath}/{QuPathScript}", Index] : [];
        return [.. HasPage ? ListPatientFiles(ImmutableHashSet<string>.Empty) : [],
            .. PageFiles.Find(folder, [.. page, ModelJob.Predictions, Mark])];
    }

    private IEnumerable<string> ListPatientFiles(IReadOnlySet<string> kept) => PageFiles.List(folder)
        .Where(name => PatientFile().Match(name) is { Success: true, Groups: var parts } && !kept.Contains(parts["name"].Value)
            && (!parts["map"].Success || File.Exists(PathOf(parts["name"].Value + WorldFile))))
        .OrderBy(name => name.EndsWith(WorldFile, StringComparison.Ordinal));

    private string PathOf(string name) => Path.Combine(folder, name);

    /// <summary>Gets the pattern of names of files about patients, unfinished ones among them.</summary>
    [GeneratedRegex("""
        \A(
            (?<name>case-\d+\.js | tiles/[^/]+/\d+-\d+\.jpg | figure-patients\.csv)
            | (?<name>figures/(heatmap-\d+|decisive-tiles))\.(svg|pdf)
            | (?<name>slides/[^/]+)/\d+/\d+_\d+\.jpg
            | (?<name>(?<map>qupath)/.+)\.(png|pgw|geojson)
        )(\.part)?\z
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex PatientFile();
}
