namespace Lamella.Pathology;

/// <summary>Keeps a slide that was deleted from its folder out of studies, until it is back. Its bag stays.</summary>
internal static class DeletedSlides
{
    private static readonly Finding Deleted = new(FindingCodes.Deleted, SlideVerdict.Warning,
        "The file was deleted from its folder, so studies leave it out. To use it, put it back and repeat the command.");

    /// <param name="followsFolder">Whether further slides are marked. A hospital's store outlives its files, as approvals cover it.</param>
    public static void Update(SlideCatalogue catalogue, string folder, bool followsFolder)
    {
        var stored = catalogue.Slides().Where(row => row is { BagSha256.Length: > 0, IsArchived: false }).ToList();
        foreach (var row in stored.Where(row => row.Has(FindingCodes.Deleted) && Path.Exists(row.File)))
            Save(catalogue, row, row.Findings.Where(finding => finding.Code != FindingCodes.Deleted));
        if (!followsFolder)
            return;

        var start = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)) + Path.DirectorySeparatorChar;
        var own = stored.FindAll(row => row.File.StartsWith(start, StringComparison.Ordinal) && !row.Has(FindingCodes.Deleted));
        var missing = own.FindAll(row => !Path.Exists(row.File));

        // Whoever replaces most of the files is making room for the next batch.
        if (2 * missing.Count >= own.Count)
            return;
        foreach (var row in missing)
            Save(catalogue, row, row.Findings.Append(Deleted));
    }

    private static void Save(SlideCatalogue catalogue, SlideRecord row, IEnumerable<Finding> findings)
    {
        Finding[] all = [.. findings];
        catalogue.Save(row with { Findings = all, Verdict = SlideJudge.Overall(all) });
    }
}
