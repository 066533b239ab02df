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
    public ExtractionTrial Run(SlideStore? store, Func<ITileEncoder>? openOther)
    {
        // A slide of an archive is on the disk only until the next is asked for.
        var atOnce = job.Archive is null ? job.ReaderCount : 1;
        foreach (var slides in TrialSlides.Choose(job, store, cancellation).Chunk(atOnce))
            Read(slides);
        if (samples.Count == 0)
            return new ExtractionTrial(slideCount, Tiles: 0, EstimateTime(encoding: default), Cosine: null);

        if (openOther is not null && store is not null && job.Archive is null)
            AddStoredSlides(store);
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

    /// <summary>Examines and reads slides side by side. Each stage is timed for all together, and shared equally among them.</summary>
    private void Read(TrialSlide[] slides)
    {
        // The first examination also compiles the code, which the other slides do not pay for.
        if (slideCount == 0 && slides[0].Sizes.Count > 1)
            examiner.Examine(slides[0].File, slides[0].File, cancellation).Dispose();

        var start = WorkCost.Read(job.Time);
        var opened = AllCores.Select(slides, Examine);
        var represented = slides.Sum(slide => slide.Sizes.Count);
        examining += Since(start, slides.Length) * ((double)represented / slides.Length);
        fetchingSeconds += slides.Sum(slide => slide.FetchTime.TotalSeconds * slide.Sizes.Count);
        slideCount += represented;
        try
        {
            var expectedTiles = slides.Zip(opened, EstimateTiles).Sum();
            tileCount += expectedTiles;
            samples.AddRange(AllCores.Select(opened, ReadSample).Where(sample => sample.Length > 0));

            start = WorkCost.Read(job.Time);
            var timedTiles = AllCores.Select(opened, ReadNeighbours).Sum(tiles => tiles.Length);
            reading += Since(start, slides.Length) * (expectedTiles / Math.Max(1, timedTiles));
        }
        finally
        {
            opened.ForEach(work => work.Dispose());
        }
    }

    /// <summary>Samples the few slides that a store has, so that slides which arrive one by one are judged together.</summary>
    private void AddStoredSlides(SlideStore store)
    {
        foreach (var row in store.Catalogue.Slides().Where(row => row.TilesInBag > 0 && File.Exists(row.File)))
        {
            using var work = Examine(new TrialSlide(Path.GetRelativePath(job.SlideFolder, row.File), Sizes: []));
            if (ReadSample(work) is [_, ..] sample)
                samples.Add(sample);
        }
    }

    /// <summary>Gets the cost of work on several threads, with the time that one thread would have needed.</summary>
    private WorkCost Since(WorkCost start, int threads)
    {
        var cost = WorkCost.Read(job.Time) - start;
        return cost with { Seconds = cost.Seconds * threads };
    }

    private SlideWork Examine(TrialSlide slide) => new(new SlideRecord { File = slide.File, Slide = "" },
        examiner.Examine(slide.File, slide.File, cancellation), kept: false, dimension: 0);

    /// <summary>Glass takes little room in a file, so tissue grows with the file's size.</summary>
    private double EstimateTiles(TrialSlide slide, SlideWork work)
    {
        var maxTiles = job.Contract.MaxTiles == 0 ? int.MaxValue : job.Contract.MaxTiles;
        return work.Tiles.Count == 0 ? 0 : slide.Sizes.Sum(size => Math.Min(maxTiles, size * work.Examined!.Measures.TilesFound!.Value));
    }

    private byte[][] ReadSample(SlideWork work) => ReadTiles(work, TakeEvenly([.. Enumerable.Range(0, work.Tiles.Count)]));

    /// <summary>Reads consecutive tiles, as the extraction does.</summary>
    private byte[][] ReadNeighbours(SlideWork work)
    {
        var count = Math.Min(TimedTiles, work.Tiles.Count);
        return ReadTiles(work, Enumerable.Range((work.Tiles.Count - count) / 2, count));
    }

    private byte[][] ReadTiles(SlideWork work, IEnumerable<int> positions)
    {
        try
        {
            return [.. positions.Select(position => ReadTile(work, position))];
        }
        catch (SlideException)
        {
            // The extraction reports the damaged slide.
            return [];
        }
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

        // A GPU needs the time of a whole batch even for a part of one.
        var tilesPerPass = job.Encoder is OnnxEncoder { IsOnGpu: true } ? Math.Max(tiles.Count, job.Encoder.Batch) : tiles.Count;
        var passesInExtraction = tileCount / tilesPerPass;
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
        var examiners = Math.Clamp(slideCount, 1, job.SlidesAtOnce);
        var encoders = job.Encoder is BuiltInEncoder ? job.ReaderCount : 1;
        double[] bounds =
            [fetchingSeconds, examining.Seconds / examiners, reading.Seconds / job.ReaderCount, encoding.Seconds / encoders, onAllCores];
        return TimeSpan.FromSeconds(bounds.Max());
    }
}
