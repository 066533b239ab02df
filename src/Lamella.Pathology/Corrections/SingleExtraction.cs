namespace Lamella.Pathology;

/// <summary>Extracts one slide of a store again. It opens no other slide and no table, so the slide keeps its patient.</summary>
internal static class SingleExtraction
{
    /// <param name="job">Names the slide's folder or archive.</param>
    /// <param name="slide">The slide's pseudonym.</param>
    /// <param name="scratch">The fetcher's folder; null without a fetcher.</param>
    /// <exception cref="LamellaException">The slide is unreachable, or has changed. It keeps its bag then.</exception>
    public static ExtractionSummary Run(ExtractionJob job, SlideStore store, string slide, string? scratch, CancellationToken cancellation)
    {
        var row = SlideCorrector.Require(store, slide);
        using var locator = new SlideLocator(scratch);
        var path = locator.Locate(row, cancellation);
        if (!File.Exists(path) || ContentDigest.Of(path, row.Digest.Equals, job.Retry, cancellation) != row.Digest)
        {
            throw new LamellaException(ErrorCodes.FileMissing, "The slide's file was moved or changed after its extraction.",
                "Ask a data steward to repeat the extraction of its folder.");
        }

        var file = Path.GetRelativePath(job.SlideFolder, path);
        if (ArchivedSlide.Parse(row.File) is { } archived)
        {
            file = archived.ToRelativePath();
            var source = new ArchiveSource(archived.Archive, new FetchFolder(scratch!), table: null);
            source.Add(file, path);
            job = job with { Archive = source };
        }

        job = WithResolution(job, row.Measures);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        string[] files = [file];
        var preparer = new SlidePreparer(job, store, files, stop.Token);
        var tally = new ExtractionTally(job, files.Length, preparer.Bytes, new Dictionary<string, SlideRecord>());
        Extractor.Run(job, store, files.Select(preparer.Prepare), new BagCommitter(job, store).Commit, tally, stop);

        // What table and archive say of the slide was not asked again.
        store.Catalogue.Save(store.Catalogue.Find(row.File)! with { Description = row.Description });
        store.UpdateSlideTable();
        return tally.ToSummary(new SlideFolderContent(files, 0, []), unusedRegions: [], gone: 0);
    }

    /// <summary>Keeps the resolution that a person entered for the slide.</summary>
    private static ExtractionJob WithResolution(ExtractionJob job, SlideMeasures measures)
    {
        if (measures.MicronsPerPixel is not { } used || used.Equals(measures.ClaimedMicronsPerPixel))
            return job;
        if (measures.ClaimedMicronsPerPixel is not { } claimed || !job.Quality.IsPlausible(claimed, claimed))
            return job with { MicronsPerPixel = used };

        throw new LamellaException(ErrorCodes.RequestRefused, "The slide was extracted with a table of overrides.",
            "Ask the administrator to repeat that extraction. It uses your outlines.");
    }
}
