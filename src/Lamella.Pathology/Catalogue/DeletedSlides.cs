namespace Lamella.Pathology;

/// <summary>Keeps a slide that was deleted from its folder out of studies, until it is back. Its bag stays.</summary>
internal static class DeletedSlides
{
    public const string Reason = "deleted from the folder";

    private static readonly Finding Deleted = new(FindingCodes.Deleted, SlideVerdict.Warning,
        "The file was deleted from its folder, so studies leave it out. To use it, put it back and repeat the command.");

    /// <param name="followsFolder">Whether further slides are marked. A hospital's store outlives its files, as approvals cover it.</param>
    public static void Update(SlideCatalogue catalogue, string folder, bool followsFolder)
    {
        var stored = catalogue.Slides().Where(row => row is { BagSha256.Length: > 0, IsArchived: false }).ToList();
        foreach (var row in stored.Where(row => row.Has(FindingCodes.Deleted) && Path.Exists(row.File)))
            Save(catalogue, row, row.Findings.Where(finding => finding.Code != FindingCodes.Deleted));
        foreach (var row in followsFolder ? List(stored, folder) : [])
            Save(catalogue, row, row.Findings.Append(Deleted));
    }

    /// <summary>Lists the slides that were deleted since the last extraction.</summary>
    public static List<SlideRecord> List(IEnumerable<SlideRecord> rows, string folder)
    {
        var stored = rows.Where(row => row is { BagSha256.Length: > 0, IsArchived: false }).ToList();
        var start = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)) + Path.DirectorySeparatorChar;
        var own = stored.FindAll(row => row.File.StartsWith(start, StringComparison.Ordinal) && !row.Has(FindingCodes.Deleted));
        var missing = own.FindAll(row => !Path.Exists(row.File));

        // Whoever replaces most of the files is making room for the next batch.
        return 2 * missing.Count < own.Count ? missing : [];
    }

    private static void Save(SlideCatalogue catalogue, SlideRecord row, IEnumerable<Finding> findings)
    {
        Finding[] all = [.. findings];
        catalogue.Save(row with { Findings = all, Verdict = SlideJudge.Overall(all) });
    }
}
