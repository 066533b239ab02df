namespace Lamella.Pathology;

/// <summary>Times each stage of an extraction on a few slides, and scales the times to all that remain. It writes nothing.</summary>
internal sealed class TrialRun(ExtractionJob job, CancellationToken cancellation)
{
    /// <summary>Tiles that are read from each slide, and encoded from all slides together: one batch.</summary>
    private const int SampleTiles = 32;

    /// <summary>Consecutive tiles of each slide on which the reading is timed.</summary>
    private const int TimedTiles = 16;

    /// <summary>Further passes of the encoder stay within this share of its estimated work, and <see cref="MaxTimingSeconds"/>.</summary>
    private const double TimingShare = 0.01;

    private const double MaxTimingSeconds = 10;

    private readonly SlideExaminer examiner = new(job);
    private readonly List<byte[][]> samples = [];
    private WorkCost examining, reading;
    private double fetchingSeconds, tileCount;
    private int slideCount;

    /// <summary>Gets the number of slides from which tiles were read.</summary>
    public int SlidesRead => samples.Count;

    /// <summary>Runs the trial once.</summary>
    /// <param name="store">The store, whose slides are done; null if it does not exist yet.</param>
    /// <param name="openOther">Opens the job's encoder in another arithmetic, to compare with; null for no comparison.</param>
    public ExtractionTrial Run(SlideStore? store, Func<ITileEncoder?>? openOther)
    {
        foreach (var slide in TrialSlides.Choose(job, store, cancellation))
            Read(slide);
        if (samples.Count == 0)
            return new ExtractionTrial(slideCount, Tiles: 0, EstimateTime(encoding: default), Cosine: null);

        var tiles = TakeEvenly([.. samples.SelectMany(sample => sample)]);
        var encoding = TimeEncoder(tiles, out var features);
        using var other = openOther?.Invoke();
        var cosine = other is null ? null : CentredCosine.Mean(features, new EncoderFeed(other).EncodeAll(tiles));
        return new ExtractionTrial(slideCount, (long)Math.Round(tileCount), EstimateTime(encoding), cosine);
    }

    private static List<T> TakeEvenly<T>(T[] items)
    {
        var count = Math.Min(SampleTiles, items.Length);
        return [.. Enumerable.Range(0, count).Select(i => items[i * items.Length / count])];
    }

    private void Read(TrialSlide slide)
    {
        // The first examination also compiles the code, which the other slides do not pay for.
        if (slideCount == 0 && slide.Sizes.Count > 1)
            examiner.Examine(slide.File, slide.File, cancellation).Dispose();
        var start = WorkCost.Read(job.Time);
        var examined = examiner.Examine(slide.File, slide.File, cancellation);
        examining += (WorkCost.Read(job.Time) - start) * slide.Sizes.Count;
        fetchingSeconds += slide.FetchTime.TotalSeconds * slide.Sizes.Count;
        slideCount += slide.Sizes.Count;
        using var work = new SlideWork(new SlideRecord { File = slide.File, Slide = "" }, examined, kept: false, dimension: 0);
        if (work.Tiles.Count == 0)
            return;

        // Glass takes little room in a file, so tissue grows with the file's size.
        var maxTiles = job.Contract.MaxTiles == 0 ? int.MaxValue : job.Contract.MaxTiles;
        var expectedTiles = slide.Sizes.Sum(size => Math.Min(maxTiles, size * examined.Measures.TilesFound!.Value));
        tileCount += expectedTiles;
        try
        {
            var positions = Enumerable.Range(0, work.Tiles.Count).ToArray();
            samples.Add([.. TakeEvenly(positions).Select(position => ReadTile(work, position))]);
            reading += TimeReading(work) * expectedTiles;
        }
        catch (SlideException)
        {
            // The extraction reports the damaged slide.
        }
    }

    /// <summary>Measures the cost of one tile among consecutive ones, as the extraction reads them.</summary>
    private WorkCost TimeReading(SlideWork work)
    {
        var count = Math.Min(TimedTiles, work.Tiles.Count);
        var start = WorkCost.Read(job.Time);
        foreach (var position in Enumerable.Range((work.Tiles.Count - count) / 2, count))
            ReadTile(work, position);
        return (WorkCost.Read(job.Time) - start) * (1.0 / count);
    }

    private byte[] ReadTile(SlideWork work, int position)
    {
        cancellation.ThrowIfCancellationRequested();
        return job.Feed.Prepare(rgb => work.Read(position, job.Encoder.InputSize, rgb));
    }

    /// <summary>Estimates the cost of encoding all tiles, from the median of some passes over the sample.</summary>
    private WorkCost TimeEncoder(List<byte[]> tiles, out List<float[]> features)
    {
        var passes = new List<WorkCost>();
        var passesInExtraction = tileCount / tiles.Count;
        do
        {
            cancellation.ThrowIfCancellationRequested();
            var start = WorkCost.Read(job.Time);
            features = job.Feed.EncodeAll(tiles);
            passes.Add(WorkCost.Read(job.Time) - start);
        }
        while (passes.Count + 1 <= TimingShare * passesInExtraction && passes.Sum(pass => pass.Seconds) < MaxTimingSeconds);
        var median = passes.OrderBy(pass => pass.Seconds).ElementAt((passes.Count - 1) / 2);
        return median * passesInExtraction;
    }

    /// <summary>The stages run side by side. So the slowest decides, unless together they need more than the cores can give.</summary>
    private TimeSpan EstimateTime(WorkCost encoding)
    {
        var onAllCores = (examining + reading + encoding).ProcessorSeconds / Environment.ProcessorCount;
        double[] bounds = [fetchingSeconds, examining.Seconds, reading.Seconds / job.ReaderCount, encoding.Seconds, onAllCores];
        return TimeSpan.FromSeconds(bounds.Max());
    }
}
