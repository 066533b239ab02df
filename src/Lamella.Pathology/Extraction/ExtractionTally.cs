namespace Lamella.Pathology;

/// <summary>Counts the slides and tiles of an extraction and reports its progress. Thread-safe.</summary>
/// <param name="collected">Rows that workers have made since the last run, by file; they count as made.</param>
internal sealed class ExtractionTally(ExtractionJob job, int slidesTotal, long bytesTotal,
    IReadOnlyDictionary<string, SlideRecord> collected)
{
    private readonly long started = job.Time.GetTimestamp();
    private readonly Lock gate = new();
    private int made, kept, refused, unreachable, slidesDone;
    private long tilesDone, tilesEncoded, bytesDone, firstTile;

    /// <summary>The files' bytes that the encoded tiles stand for: of all slides, and of the unfinished ones.</summary>
    private double bytesEncoded, bytesBegun;

    /// <summary>Whether every encoded slide had the contract's maximum of tiles, so that sizes of files do not predict the time.</summary>
    private bool areAllAtMaximum = true;

    private int tilesBegun;

    /// <summary>How long the readers and the encoder were busy, each as the mean of its threads.</summary>
    private TimeSpan reading, encoding;

    /// <summary>Notes that a batch of a slide reaches the encoder.</summary>
    /// <returns>The timestamp.</returns>
    public long Begin(SlideWork slide)
    {
        lock (gate)
        {
            var now = job.Time.GetTimestamp();
            if (slide.Started == 0)
                slide.Started = now;
            if (firstTile == 0)
                firstTile = now;
            return now;
        }
    }

    /// <summary>Counts the time that one thread has examined or read.</summary>
    public void AddReading(TimeSpan time)
    {
        lock (gate)
            reading += time / job.ReaderCount;
    }

    /// <summary>Counts a finished batch.</summary>
    /// <param name="encoded">Those of its tiles that were neither copied nor left out.</param>
    /// <param name="time">The encoder's time for it, divided by the encoder's threads.</param>
    public void AddTiles(SlideWork slide, int count, int encoded, TimeSpan time)
    {
        lock (gate)
        {
            slide.TilesDone += count;
            tilesDone += count;
            tilesBegun += count;
            tilesEncoded += encoded;
            encoding += time;
            areAllAtMaximum &= slide.Tiles.Count == job.Contract.MaxTiles;
            bytesEncoded += CountBytes(slide, count);
            bytesBegun += CountBytes(slide, count);
            Report();
        }
    }

    /// <summary>Counts a finished slide.</summary>
    public void AddSlide(SlideWork slide, SlideRecord record)
    {
        lock (gate)
        {
            var hasBag = record.BagSha256.Length > 0;
            slidesDone++;
            tilesBegun -= slide.TilesDone;
            bytesBegun -= CountBytes(slide, slide.TilesDone);
            bytesDone += record.Bytes;
            var isMade = !slide.IsKept || collected.ContainsKey(record.File);
            kept += !isMade && hasBag ? 1 : 0;
            made += isMade && hasBag ? 1 : 0;
            refused += hasBag ? 0 : 1;
            unreachable += slide.IsUnreachable || (!hasBag && SlidePreparer.IsUnreachable(record)) ? 1 : 0;
            Report();
        }
    }

    /// <summary>Reports the progress so far, and from the first batch of tiles on the time to expect.</summary>
    public void Report()
    {
        lock (gate)
        {
            var rate = firstTile == 0 ? 0 : tilesDone / Math.Max(1e-3, job.Time.GetElapsedTime(firstTile).TotalSeconds);
            var progress = new ExtractionProgress(slidesDone, slidesTotal, tilesDone, rate, EstimateTimeLeft()) { Pace = FindPace() };
            job.Progress?.Report(progress);
        }
    }

    private static double CountBytes(SlideWork slide, int tiles) => tiles == 0 ? 0 : (double)slide.Record.Bytes * tiles / slide.Tiles.Count;

    /// <summary>The stage that is busy for longer makes the other wait.</summary>
    private ExtractionPace? FindPace() => tilesEncoded == 0 ? null : new(job.Device, IsReadingSlower: reading > encoding);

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
        tilesEncoded + collected.Values.Sum(slide => (long)slide.TilesInBag),
        job.Time.GetElapsedTime(started), folder.OtherFiles, folder.Unreadable,
        job.Overrides.FindUnused(folder.Slides), unusedRegions, gone)
    { Pace = FindPace() };
}
