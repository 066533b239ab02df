namespace Lamella.Pathology;

/// <summary>Says what an extraction has made of each file, from the rows of its store's catalogue.</summary>
internal static class StoredFiles
{
    /// <summary>Describes a slide under its full path.</summary>
    public static FoundFile Describe(SlideRecord row) => new(row.File)
    {
        Patient = row.Patient,
        Cell = row.Description?.Name ?? "",
        Reason = FindRefusal(row) ?? (row.Patient.Length > 0 ? "" : InventoryReasons.NoRow),
        Slide = row.IsForStudies ? row.Slide : null,
    };

    /// <summary>Adds the extraction's refusals to the files that were listed before it.</summary>
    /// <param name="folder">The folder to which the files' paths are relative.</param>
    public static ImmutableArray<FoundFile> Complete(ImmutableArray<FoundFile> files, string folder, IEnumerable<SlideRecord> stored)
    {
        var rows = stored.ToDictionary(row => row.File);
        return FoundFile.CompleteParts([.. files.Select(CompleteOne)]);

        FoundFile CompleteOne(FoundFile file)
        {
            var row = rows.GetValueOrDefault(file.Path) ?? rows.GetValueOrDefault(Path.GetFullPath(Path.Combine(folder, file.Path)));
            if (!file.IsUsedSlide)
                return file;
            if (row is null)
                return file with { Reason = InventoryReasons.NotExtracted };
            return file with { Reason = FindRefusal(row) ?? "", Slide = row.IsForStudies ? row.Slide : null };
        }
    }

    /// <returns>Null for a slide with a bag that no comparison with other slides has left out.</returns>
    private static string? FindRefusal(SlideRecord row)
    {
        if (row.BagSha256.Length > 0 && !SlideComparison.LeavesOut(row))
            return null;
        if (row.Has(FindingCodes.Excluded))
            return InventoryReasons.Excluded;
        if (row.Has(FindingCodes.Deleted))
            return DeletedSlides.Reason;

        var cause = row.Findings.FirstOrDefault(finding => finding.Verdict == SlideVerdict.Refused)
            ?? row.Findings.LastOrDefault(SlideComparison.IsOwn);
        return cause is null ? InventoryReasons.NotExtracted : InventoryReasons.OfFinding(cause.Code);
    }
}
