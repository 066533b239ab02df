namespace Lamella.Pathology;

/// <summary>
/// Extracts the slides that a table names from an archive. For each identifier it searches, asks for the slides that the
/// catalogue lacks, and releases them when their bags are committed. Searches and requests run ahead of the encoder.
/// </summary>
/// <remarks>
/// Identifiers with bags are searched first, so that a slide that has moved is no duplicate. Interrupted ones go last, so that a
/// slide that ends its worker blocks no other. One worker does it all, because a queue needs every slide's size in advance.
/// </remarks>
internal sealed class ArchiveExtraction
{
    /// <summary>Number of identifiers that are asked for in advance; the fetcher decides how many slides are on disk.</summary>
    private const int Ahead = 16;

    private static readonly Finding Interrupted = new Finding(FindingCodes.Unreachable, SlideVerdict.Refused,
        "The extraction stopped at the slides of this identifier. Repeat it. If it stops here again, exclude the identifier")
        .Then(SlideSteps.Exclude);

    private static readonly FetchFailure NoSlide = new(FetchFailureKind.Slide, "The fetched files are not a slide.",
        "Check them in the archive. A command must keep the file's extension, such as .svs.");

    private readonly ArchiveSource source;
    private readonly SlideCatalogue catalogue;
    private readonly SlidePreparer preparer;
    private readonly ArchiveCommitter committer;
    private readonly ArchiveProgress progress;
    private readonly ILookup<ArchivedSlide, (ArchivedSlide Slide, SlideRecord Row)> known;
    private readonly HashSet<ArchivedSlide> seen = [];
    private readonly CancellationToken cancellation;

    private ArchiveExtraction(ExtractionJob job, SlideStore store, CancellationToken cancellation)
    {
        (source, catalogue, this.cancellation) = (job.Archive!, store.Catalogue, cancellation);
        preparer = new SlidePreparer(job, store, [], cancellation);
        committer = new ArchiveCommitter(new BagCommitter(job, store));
        progress = new ArchiveProgress(job, source.Ids.Count);
        known = catalogue.Slides().Where(row => source.Lists(row.File)).Select(row => (Slide: ArchivedSlide.Parse(row.File)!, Row: row))
            .ToLookup(old => old.Slide with { File = "" });
    }

    /// <exception cref="LamellaException">The archive is unusable, or the disk is full. Finished bags are kept.</exception>
    public static ExtractionSummary Run(ExtractionJob job, SlideStore store, CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var run = new ArchiveExtraction(job, store, stop.Token);
        var tally = new ExtractionTally(job with { Progress = run.progress }, 0, 0, new Dictionary<string, SlideRecord>());
        try
        {
            run.FollowArchive();
            Extractor.Run(job, store, run.PrepareAll().Select(run.committer.Add), run.committer.Commit, tally, stop);
            run.ApplyCorrections([.. job.Patients!.Patients]);
            tally.Report();
        }
        finally
        {
            store.UpdateSlideTable();
        }

        var files = store.Catalogue.Slides().Select(StoredFiles.Describe);
        TableInventory.Take(job.Patients, [.. files], job.Withdrawn).Write(store.InventoryFile);
        var slides = run.seen.Select(slide => slide.ToRelativePath()).ToList();
        DuplicateNameCheck.RequireClearOverrides(job, slides.Where(slide => slide.Contains('/')));
        return tally.ToSummary(new SlideFolderContent(slides, 0, []), RegionFiles.FindUnused(job, slides), store.Catalogue.CountGone());
    }

    /// <summary>Enumerates items some time before they are used.</summary>
    private static IEnumerable<T> ReadAhead<T>(IEnumerable<T> items)
    {
        var queue = new Queue<T>();
        foreach (var item in items)
        {
            queue.Enqueue(item);
            if (queue.Count > Ahead)
                yield return queue.Dequeue();
        }

        foreach (var item in queue)
            yield return item;
    }

    /// <summary>
    /// Takes the patient from slides that the archive no longer lists under their identifier. This comes first, so that a slide which has
    /// moved to another identifier is no duplicate there.
    /// </summary>
    private void FollowArchive()
    {
        foreach (var id in Search(source.Ids.Where(id => known[id].Any(old => old.Row.BagSha256.Length > 0))))
        {
            foreach (var (_, row) in known[id].Where(old => source.HasDropped(old.Row.File)))
            {
                if (preparer.RemovePatient(row) is { } work)
                    committer.Commit(committer.Add(work));
            }
        }
    }

    /// <summary>Enumerates identifiers as their searches are answered. None is searched for twice, and no excluded one.</summary>
    private IEnumerable<ArchivedSlide> Search(IEnumerable<ArchivedSlide> ids)
    {
        foreach (var (id, request) in ReadAhead(ids.Select(id => (id, Ask(id)))))
        {
            if (request is not null)
            {
                source.AddSearch(id, source.WaitFor(request, cancellation));
                source.Folder.Release(request);
            }

            yield return id;
        }

        string? Ask(ArchivedSlide id) =>
            IsExcluded(id) || source.FindSearch(id) is not null ? null : source.Folder.Ask(new(FetchKind.Search, id));
    }

    private IEnumerable<SlideWork> PrepareAll()
    {
        // A slide may have ended the last worker. Interrupted identifiers go last, in reverse, so that it blocks no other for long.
        var ids = source.Ids.OrderByDescending(id =>
            known[id].FirstOrDefault(old => old.Row.Findings.Contains(Interrupted)).Row?.Examined ?? DateTimeOffset.MaxValue);
        return ReadAhead(Search(ids).Select(Request)).SelectMany(Prepare);
    }

    /// <summary>Asks for what a search has found, unless it is done.</summary>
    private Order Request(ArchivedSlide id)
    {
        if (source.FindSearch(id) is not { } answer)
            return new Order(id, null, [(id, null)]);
        return new Order(id, answer.Failure, [.. answer.Files.Select(file => id with { File = file })
            .Where(slide => slide != id || !known[id].Any() || known[id].Any(old => NeedsFile(old.Slide)))
            .Select(slide => (slide, NeedsFile(slide) ? source.Folder.Ask(new(FetchKind.Hold, slide)) : null))]);
    }

    private IEnumerable<SlideWork> Prepare(Order order)
    {
        var id = order.Id;
        foreach (var work in order.Parts.SelectMany(part => part.Request is null ? [Prepare(part.Slide)] : Open(part.Slide, part.Request)))
            yield return work;

        // This row replaces the mark of an interruption, so it follows the slides of an incomplete list.
        if (order.Failure is { } failure)
            yield return Refuse(id, failure);

        // Slides that the search did not find keep their bags. Their failures are forgotten.
        List<ArchivedSlide> outdated = seen.Contains(id) ? [] : [id];
        foreach (var (slide, row) in known[id].Where(old => old.Slide != id && !seen.Contains(old.Slide)))
        {
            var isDropped = source.HasDropped(row.File) && !IsExcluded(slide);
            if (!isDropped && !NeedsFile(slide))
                yield return Prepare(slide);
            else if (row.BagSha256.Length == 0)
                outdated.Add(slide);
            else if (!isDropped)
                yield return Refuse(slide, FetchFailure.Missing);
        }

        committer.RunAfterwards(() =>
        {
            outdated.ForEach(slide => catalogue.Remove(slide.ToPath()));
            progress.Add(order.Parts.Exists(part => part.Request is not null));
        });
    }

    /// <summary>Waits for a request, and prepares the slides among its files.</summary>
    private IEnumerable<SlideWork> Open(ArchivedSlide asked, string request)
    {
        var failure = source.WaitFor(request, cancellation).Failure;
        var folder = source.Folder.FilesOf(request);
        var isOne = asked.File.Length > 0;
        var mark = preparer.Refuse((asked with { File = "" }).ToRelativePath(), Interrupted).Record;
        committer.Run(() => catalogue.Save(mark));
        var files = failure is null && ArchiveSource.ListSlides(folder) is var all && (!isOne || all.Count == 1) ? all : [];
        if (files.Count == 0)
            yield return Refuse(asked, failure ?? NoSlide);
        foreach (var file in files)
        {
            var slide = isOne ? asked : asked with { File = file };
            source.Add(slide.ToRelativePath(), Path.Combine(folder, file));
            yield return Prepare(slide);
        }

        committer.RunAfterwards(() => source.Folder.Release(request));
    }

    /// <summary>
    /// Handles identifiers that the table no longer lists. Their failures are forgotten. Their slides lose a patient who is still in the
    /// table, because a mistyped number may have fetched a stranger's slide.
    /// </summary>
    private void ApplyCorrections(HashSet<string> patients)
    {
        foreach (var row in catalogue.Slides().Where(row => row.File.StartsWith(source.GetFullName(""), StringComparison.Ordinal)
            && !source.Lists(row.File)))
        {
            if (row.Findings is [{ Code: FindingCodes.NotInArchive or FindingCodes.Unreachable } failure] && failure != Interrupted)
                catalogue.Remove(row.File);
            else if (patients.Contains(row.Patient) && preparer.RemovePatient(row) is { } work)
                committer.Commit(work);
        }
    }

    private bool IsExcluded(ArchivedSlide slide) => preparer.IsExcluded(slide.ToRelativePath());

    private bool NeedsFile(ArchivedSlide slide) => preparer.NeedsFile(slide.ToRelativePath());

    private SlideWork Prepare(ArchivedSlide slide)
    {
        seen.Add(slide);
        return preparer.Prepare(slide.ToRelativePath());
    }

    private SlideWork Refuse(ArchivedSlide slide, FetchFailure failure)
    {
        seen.Add(slide);
        var code = failure.Kind == FetchFailureKind.Missing ? FindingCodes.NotInArchive : FindingCodes.Unreachable;
        return preparer.Refuse(slide.ToRelativePath(), new Finding(code, SlideVerdict.Refused, $"{failure.Fault} {failure.Remedy}"));
    }

    /// <summary>What was asked for an identifier.</summary>
    /// <param name="Failure">Why its search failed or is incomplete; otherwise null.</param>
    /// <param name="Parts">What the search found, with its request; null where no file is needed.</param>
    private sealed record Order(ArchivedSlide Id, FetchFailure? Failure, List<(ArchivedSlide Slide, string? Request)> Parts);
}
