namespace Lamella.Pathology;

/// <summary>
/// Finds different slides that have one name in different folders. Where numbering restarts each year, one of them is a stranger's, so
/// neither gets the patient unless the table tells them apart. Thread-safe.
/// </summary>
internal sealed class DuplicateNameCheck
{
    private readonly ExtractionJob job;
    private readonly HashSet<string> ambiguous = [];

    /// <param name="files">The slides of the folder.</param>
    /// <param name="stored">The slides of the store, which may come from other folders.</param>
    public DuplicateNameCheck(ExtractionJob job, IReadOnlyList<string> files, IEnumerable<SlideRecord> stored)
    {
        this.job = job;
        if (job.Patients is not { } table || files.Count == 0)
            return;
        var folder = Path.TrimEndingDirectorySeparator(Path.GetFullPath(job.SlideFolder)) + Path.DirectorySeparatorChar;
        var here = files.Where(file => job.Overrides.Find(file) is not { Exclude: true })
            .Select(file => new Slide(job.GetFullName(file), job.FindInTable(file), Digest: null));
        var elsewhere = stored.Where(row => row.BagSha256.Length > 0 && !row.File.StartsWith(folder, StringComparison.Ordinal))
            .Select(row => new Slide(row.File, table.Match(new NamedFile(Path.GetFileName(row.File), row.File, [])).Link, row.Digest));
        foreach (var namesakes in here.Concat(elsewhere).Where(slide => slide.Match?.Name is not null)
            .GroupBy(slide => (slide.Match!.Patient, slide.Match.Name!.ToUpperInvariant())))
        {
            var depth = namesakes.Max(slide => slide.Match!.Depth);
            var best = namesakes.Where(slide => slide.Match!.Depth == depth).ToList();
            ambiguous.UnionWith((AreDifferent(best) ? namesakes : namesakes.Except(best)).Select(slide => slide.File));
        }
    }

    /// <summary>Returns true if a slide's row in the table may mean another slide.</summary>
    public bool IsAmbiguous(string file) => ambiguous.Contains(job.GetFullName(file));

    /// <summary>Finds a slide's patient; empty if unknown or ambiguous.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    public string FindPatient(string file) => IsAmbiguous(file) ? "" : job.FindInTable(file)?.Patient ?? "";

    /// <summary>Checks that no row of the overrides applies to different slides in several folders.</summary>
    /// <param name="files">The slides of the folder.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.SlideTableInvalid"/>: a row is ambiguous.</exception>
    public static void RequireClearOverrides(ExtractionJob job, IEnumerable<string> files)
    {
        const int Named = 10;
        if (job.Overrides.GroupByRow(files).FirstOrDefault(
            row => AreDifferent([.. row.Select(file => new Slide(job.GetFullName(file), Match: null, Digest: null))])) is { } shared)
            throw new LamellaException(ErrorCodes.SlideTableInvalid, $"The row '{shared.Key}' of the table of overrides matches "
                + $"{shared.Count()} slides: {string.Join(", ", shared.Take(Named))}.",
                $"Write a row for each slide that you mean, with its folder: {shared.MaxBy(file => file.Length)}.");
    }

    /// <summary>Returns true if the slides are in several folders and are not copies of one.</summary>
    private static bool AreDifferent(List<Slide> slides) => slides.DistinctBy(slide => Path.GetDirectoryName(slide.File)).Count() > 1
        && slides.DistinctBy(slide => slide.Digest ?? ReadDigest(slide.File, slides)).Count() > 1;

    private static string ReadDigest(string file, List<Slide> others)
    {
        try
        {
            return ContentDigest.Of(file, digest => others.Exists(other => other.Digest == digest),
                new ShareRetryOptions { MaxAttempts = 1 }, CancellationToken.None);
        }
        catch (SlideException)
        {
            // What cannot be read may be another slide.
            return file;
        }
    }

    private sealed record Slide(string File, SlideMatch? Match, string? Digest);
}
