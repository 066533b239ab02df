namespace Lamella.Pathology;

/// <summary>A slide that a trial reads in place of several.</summary>
/// <param name="File">Its path, relative to the folder of slides.</param>
/// <param name="Sizes">The size of each slide that it represents, as a multiple of its own.</param>
/// <param name="FetchTime">How long an archive took to deliver it.</param>
internal sealed record TrialSlide(string File, IReadOnlyList<double> Sizes, TimeSpan FetchTime = default);

/// <summary>Chooses the slides of a trial among those that a store lacks.</summary>
internal static class TrialSlides
{
    private const int MaxFiles = 12;

    /// <summary>An archive delivers these twice, so they are fewer.</summary>
    private const int MaxIdentifiers = 4;

    /// <summary>Enumerates the slides. One from an archive is on the disk until the next is asked for.</summary>
    /// <param name="store">The store; null if it does not exist yet.</param>
    public static IEnumerable<TrialSlide> Choose(ExtractionJob job, SlideStore? store, CancellationToken cancellation) =>
        job.Archive is null ? ChooseFiles(job, store, cancellation) : ChooseArchived(job, store, cancellation);

    /// <summary>Groups the files by size, and takes the middle one of each group.</summary>
    private static IEnumerable<TrialSlide> ChooseFiles(ExtractionJob job, SlideStore? store, CancellationToken cancellation)
    {
        var folder = new FolderOfSlides(job, store?.Folder, cancellation);
        job = folder.Job;
        var remaining = folder.Content.Slides.Where(file => !IsExcluded(job, file) && !PictureNames.ShowsLabel(file));
        if (store is not null)
            remaining = remaining.Where(new SlidePreparer(job, store, folder.Slides, cancellation).IsNew);
        var index = new SlideFileIndex();
        var bytes = remaining.ToDictionary(file => file, file => Math.Max(1.0, index.Measure(job.Locate(file)).Bytes));
        foreach (var group in Divide([.. bytes.Keys.OrderBy(file => bytes[file])], MaxFiles))
        {
            var middle = group[group.Length / 2];
            yield return new TrialSlide(middle, Array.ConvertAll(group, file => bytes[file] / bytes[middle]));
        }
    }

    private static IEnumerable<TrialSlide> ChooseArchived(ExtractionJob job, SlideStore? store, CancellationToken cancellation)
    {
        var archive = job.Archive!;
        var done = (store?.Catalogue.Slides() ?? []).Where(row => archive.Lists(row.File) && !SlidePreparer.IsUnreachable(row))
            .Select(row => ArchivedSlide.Parse(row.File)!.Id).ToHashSet();
        var remaining = archive.Ids.Where(id => !done.Contains(id.Id) && !IsExcluded(job, id.ToRelativePath())).ToArray();
        foreach (var group in Divide(remaining, MaxIdentifiers))
        {
            var id = group[group.Length / 2];
            var sizes = Array.ConvertAll(group, _ => 1.0);
            var search = archive.Folder.Ask(new(FetchKind.Search, id));
            var found = archive.WaitFor(search, cancellation).Files.Select(file => id with { File = file });
            archive.Folder.Release(search);
            foreach (var slide in found.SelectMany(asked => Fetch(job, asked, sizes, cancellation)))
                yield return slide;
        }
    }

    private static IEnumerable<TrialSlide> Fetch(ExtractionJob job, ArchivedSlide asked, double[] sizes, CancellationToken cancellation)
    {
        if (IsExcluded(job, asked.ToRelativePath()))
            yield break;
        var archive = job.Archive!;
        var start = job.Time.GetTimestamp();
        var request = archive.Folder.Ask(new(FetchKind.Hold, asked));
        var folder = archive.Folder.FilesOf(request);
        var files = archive.WaitFor(request, cancellation).Failure is null ? ArchiveSource.ListSlides(folder) : [];
        var time = job.Time.GetElapsedTime(start);
        foreach (var file in files)
        {
            // A command delivers all slides of an identifier at once.
            var slide = asked.File.Length > 0 ? asked : asked with { File = file };
            archive.Add(slide.ToRelativePath(), Path.Combine(folder, file));
            yield return new TrialSlide(slide.ToRelativePath(), sizes, time / files.Count);
        }

        archive.Folder.Release(request);
    }

    private static bool IsExcluded(ExtractionJob job, string file) => job.Overrides.Find(file) is { Exclude: true }
        || (job.Withdrawn.Count > 0 && job.FindInTable(file) is { } match && job.Withdrawn.Contains(match.Patient));

    private static IEnumerable<T[]> Divide<T>(T[] items, int maxGroups)
    {
        var groups = Math.Min(maxGroups, items.Length);
        for (var i = 0; i < groups; i++)
            yield return items[(i * items.Length / groups)..((i + 1) * items.Length / groups)];
    }
}
