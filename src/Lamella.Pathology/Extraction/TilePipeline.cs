using System.Collections.Concurrent;

namespace Lamella.Pathology;

/// <summary>
/// Reads and encodes the tiles of examined slides. Each reader fills a batch, and hands it to the encoder's threads. A batch has the tiles
/// of one slide, so that no patient changes how another's tiles are computed.
/// </summary>
internal sealed class TilePipeline : IDisposable
{
    public const int MaxBatchBytes = 32 << 20;

    /// <summary>The batches that may be read before the encoder has time for them.</summary>
    private const int WaitingBatches = 3;

    private readonly ExtractionJob job;
    private readonly ExtractionTally tally;
    private readonly CancellationToken stopping;
    private readonly BlockingCollection<Batch> waiting = [];
    private readonly BlockingCollection<(Batch Batch, byte[] Pixels)> read = [];
    private readonly BlockingCollection<byte[]> free = new(new ConcurrentStack<byte[]>());
    private readonly int tileBytes;
    private readonly int batchSize;

    public TilePipeline(ExtractionJob job, ExtractionTally tally, PipelineThreads threads)
    {
        this.job = job;
        this.tally = tally;
        stopping = threads.Stopping;
        tileBytes = job.Feed.TileBytes;
        batchSize = Math.Clamp(MaxBatchBytes / tileBytes, 1, job.Encoder.Batch);

        var feeds = job.Feed.Divide(job.ReaderCount);
        var bufferCount = job.ReaderCount + feeds.Count + WaitingBatches;
        for (var i = 0; i < bufferCount; i++)
            free.Add(GC.AllocateUninitializedArray<byte>(batchSize * tileBytes, pinned: true), CancellationToken.None);
        for (var i = 0; i < job.ReaderCount; i++)
            threads.Start(ReadBatches);
        foreach (var feed in feeds)
            threads.Start(() => EncodeBatches(feed, 1.0 / feeds.Count));
    }

    /// <summary>Adds a slide's tiles after those that wait.</summary>
    /// <returns>A task that ends when all have their features, or the slide has a fault.</returns>
    public Task Add(SlideWork slide)
    {
        var tasks = new List<Task>();
        for (var first = 0; first < slide.Tiles.Count; first += batchSize)
        {
            var batch = new Batch(slide, first, Math.Min(batchSize, slide.Tiles.Count - first));
            tasks.Add(batch.Done.Task);
            waiting.Add(batch, stopping);
        }

        return Task.WhenAll(tasks);
    }

    /// <summary>Ends the threads, once all slides are finished.</summary>
    public void Complete()
    {
        waiting.CompleteAdding();
        read.CompleteAdding();
    }

    public void Dispose()
    {
        waiting.Dispose();
        read.Dispose();
        free.Dispose();
    }

    private void ReadBatches()
    {
        while (true)
        {
            // The memory comes first, so that the batches are read in their order.
            var pixels = free.Take(stopping);
            if (!waiting.TryTake(out var batch, Timeout.Infinite, stopping))
                return;

            var start = job.Time.GetTimestamp();
            Read(batch, pixels);
            tally.AddReading(job.Time.GetElapsedTime(start));
            read.Add((batch, pixels), stopping);
        }
    }

    /// <summary>Keeps the pixels of those tiles that are sound, and that no other store has.</summary>
    private void Read(Batch batch, byte[] pixels)
    {
        var slide = batch.Slide;
        try
        {
            for (var place = batch.First; place < batch.First + batch.Count && slide.Fault is null; place++)
            {
                stopping.ThrowIfCancellationRequested();
                var next = pixels.AsSpan(batch.Missing.Count * tileBytes, tileBytes);
                job.Feed.Prepare(rgb => slide.Read(place, job.Encoder.InputSize, rgb), next);
                if (slide.FindSoundTile(place) is not { } tile)
                    continue;
                if (slide.Known.TryGetValue((tile.X, tile.Y), out var features))
                    features.Span.CopyTo(slide.GetFeatures(place));
                else
                    batch.Missing.Add(place);
            }
        }
        catch (Exception fault) when (!stopping.IsCancellationRequested)
        {
            slide.Fault = fault;
        }
    }

    /// <param name="share">This thread's share of the encoder.</param>
    private void EncodeBatches(EncoderFeed feed, double share)
    {
        var features = new float[batchSize * job.Encoder.Dimension];
        foreach (var (batch, pixels) in read.GetConsumingEnumerable(stopping))
        {
            if (batch.Slide.Fault is null)
            {
                var start = tally.Begin(batch.Slide);
                Encode(feed, batch, pixels, features);
                tally.AddTiles(batch.Slide, batch.Count, batch.Missing.Count, job.Time.GetElapsedTime(start) * share);
            }

            free.Add(pixels, stopping);
            batch.Done.SetResult();
        }
    }

    private void Encode(EncoderFeed feed, Batch batch, byte[] pixels, float[] features)
    {
        if (batch.Missing.Count == 0)
            return;

        var dimension = job.Encoder.Dimension;
        try
        {
            feed.Encode(pixels.AsMemory(0, batch.Missing.Count * tileBytes), features.AsMemory(0, batch.Missing.Count * dimension));
            foreach (var (row, place) in batch.Missing.Index())
                features.AsSpan(row * dimension, dimension).CopyTo(batch.Slide.GetFeatures(place));
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.FeatureNotFinite)
        {
            batch.Slide.Fault = fault;
        }
    }

    /// <param name="First">The place of its first tile in the slide.</param>
    private sealed record Batch(SlideWork Slide, int First, int Count)
    {
        /// <summary>Gets the places of the tiles to encode, in the order of their pixels.</summary>
        public List<int> Missing { get; } = [];

        public TaskCompletionSource Done { get; } = new();
    }
}
