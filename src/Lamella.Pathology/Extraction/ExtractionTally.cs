namespace Lamella.Pathology;

/// <summary>Counts the slides and tiles of an extraction and reports its progress. Used by the encoding thread only.</summary>
/// <param name="collected">Rows that workers have made since the last run, by file; they count as made.</param>
internal sealed class ExtractionTally(ExtractionJob job, int slidesTotal, long bytesTotal,
    IReadOnlyDictionary<string, SlideRecord> collected)
{
    private readonly long started = job.Time.GetTimestamp();
    private int made, kept, refused, unreachable, slidesDone;
    private long tilesDone, tilesSkipped, bytesDone, firstTile;

    /// <summary>The files' bytes that the encoded tiles stand for: of all slides, and of the unfinished one.</summary>
    private double bytesEncoded, bytesBegun;

    /// <summary>Whether every encoded slide had the contract's maximum of tiles, so that sizes of files do not predict the time.</summary>
    private bool areAllAtMaximum = true;

    private int tilesBegun;

    /// <summary>Counts encoded tiles.</summary>
    public void AddTiles(SlideWork slide, int count)
    {
        firstTile = firstTile == 0 ? slide.Started : firstTile;
        tilesDone += count;
        tilesBegun += count;
        areAllAtMaximum &= slide.Tiles.Count == job.Contract.MaxTiles;
        var bytes = (double)slide.Record.Bytes * count / slide.Tiles.Count;
        (bytesEncoded, bytesBegun) = (bytesEncoded + bytes, bytesBegun + bytes);
    }

    /// <summary>Counts those of the tiles that were not encoded.</summary>
    public void AddSkipped(int count) => tilesSkipped += count;

    /// <summary>Counts a finished slide.</summary>
    public void AddSlide(SlideWork slide, SlideRecord record)
    {
        var hasBag = record.BagSha256.Length > 0;
        slidesDone++;
        tilesBegun = 0;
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
        progress.Report(new ExtractionProgress(slidesDone, slidesTotal, tilesDone, rate, EstimateTimeLeft()));
    }

    private TimeSpan? EstimateTimeLeft()
    {
        var bytesLeft = bytesTotal - bytesDone - bytesBegun;
        if (bytesEncoded <= 0 || bytesLeft < 1)
            return null;
        var elapsed = job.Time.GetElapsedTime(firstTile);
        if (!areAllAtMaximum)
            return elapsed * (bytesLeft / bytesEncoded);
        var tilesLeft = ((double)(slidesTotal - slidesDone) * job.Contract.MaxTiles) - tilesBegun;
        return elapsed * (tilesLeft / tilesDone);
    }

    /// <summary>Summarises the finished extraction.</summary>
    public ExtractionSummary ToSummary(SlideFolderContent folder, IReadOnlyList<string> unusedRegions, int gone) => new(
        made, kept, refused, unreachable,
        tilesDone - tilesSkipped + collected.Values.Sum(slide => (long)slide.TilesInBag),
        job.Time.GetElapsedTime(started), folder.OtherFiles, folder.Unreadable,
        job.Overrides.FindUnused(folder.Slides), unusedRegions, gone);
}
