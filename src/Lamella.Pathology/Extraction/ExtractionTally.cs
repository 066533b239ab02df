namespace Lamella.Pathology;

/// <summary>Counts the slides and tiles of an extraction and reports its progress. Used by the encoding thread only.</summary>
/// <param name="collected">Rows that workers have made since the last run, by file; they count as made.</param>
internal sealed class ExtractionTally(ExtractionJob job, int slidesTotal, long bytesTotal,
    IReadOnlyDictionary<string, SlideRecord> collected)
{
    private readonly long started = job.Time.GetTimestamp();
    private int made, kept, refused, unreachable, slidesDone;
    private long tilesDone, bytesDone, firstTile;

    /// <summary>The files' bytes that the encoded tiles stand for: of all slides, and of the unfinished one.</summary>
    private double bytesEncoded, bytesBegun;

    /// <summary>Counts encoded tiles.</summary>
    public void AddTiles(SlideWork slide, int count)
    {
        firstTile = firstTile == 0 ? slide.Started : firstTile;
        tilesDone += count;
        var bytes = (double)slide.Record.Bytes * count / slide.Tiles.Count;
        (bytesEncoded, bytesBegun) = (bytesEncoded + bytes, bytesBegun + bytes);
    }

    /// <summary>Counts a finished slide.</summary>
    public void AddSlide(SlideWork slide, SlideRecord record)
    {
        var hasBag = record.BagSha256.Length > 0;
        slidesDone++;
        (bytesDone, bytesBegun) = (bytesDone + record.Bytes, 0);
        var isMade = !slide.IsKept || collected.ContainsKey(record.File);
        kept += !isMade && hasBag ? 1 : 0;
        made += isMade && hasBag ? 1 : 0;
        refused += hasBag ? 0 : 1;
        unreachable += slide.IsUnreachable || (!hasBag && SlidePreparer.IsUnreachable(record)) ? 1 : 0;
    }

    /// <summary>Reports the progress so far, and from the first batch of tiles on the time to expect.</summary>
    public void Report()
    {
        if (job.Progress is not { } progress)
            return;
        var rate = firstTile == 0 ? 0 : tilesDone / Math.Max(1e-3, job.Time.GetElapsedTime(firstTile).TotalSeconds);
        TimeSpan? left = bytesEncoded > 0 && bytesTotal - bytesDone - bytesBegun is >= 1 and var bytes
            ? job.Time.GetElapsedTime(firstTile) * (bytes / bytesEncoded) : null;
        progress.Report(new ExtractionProgress(slidesDone, slidesTotal, tilesDone, rate, left));
    }

    /// <summary>Summarises the finished extraction.</summary>
    public ExtractionSummary ToSummary(SlideFolderContent folder, IReadOnlyList<string> unusedRegions, int gone) => new(
        made, kept, refused, unreachable,
        tilesDone + collected.Values.Sum(slide => (long)slide.TilesInBag + (slide.Measures.BadTiles?.LeftOut ?? 0)),
        job.Time.GetElapsedTime(started), folder.OtherFiles, folder.Unreadable,
        job.Overrides.FindUnused(folder.Slides), unusedRegions, gone);
}
