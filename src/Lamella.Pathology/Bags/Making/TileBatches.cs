using System.Collections.Concurrent;

namespace Lamella.Pathology;

/// <summary>A batch of decoded tiles for the encoder.</summary>
internal sealed class TileBatch(int capacity, int tileBytes)
{
    /// <summary>Gets the pixels of the decoded tiles.</summary>
    public byte[] Pixels { get; } = new byte[capacity * tileBytes];

    /// <summary>Gets or sets the position of the first tile in the whole run.</summary>
    public int First { get; set; }

    /// <summary>Gets whether each tile was kept. <see cref="Pixels"/> contains only kept tiles, in order.</summary>
    public bool[] IsKept { get; } = new bool[capacity];

    /// <summary>Gets or sets the number of tiles in the batch.</summary>
    public int Count { get; set; }

    /// <summary>Gets or sets the number of kept tiles.</summary>
    public int KeptCount { get; set; }
}

/// <summary>Decodes and resizes tiles on background threads, several batches ahead of the encoder.</summary>
internal sealed class TileBatches : IDisposable
{
    private const int Depth = 5;
    private readonly BlockingCollection<TileBatch> free = [], full = [];
    private readonly CancellationTokenSource stop;
    private readonly Task decoding;
    private readonly EncoderFeed feed;

    public TileBatches(TileDecoder decoder, EncoderFeed feed, IReadOnlyList<string> files, int batch, int threads,
        CancellationToken cancellationToken)
    {
        this.feed = feed;
        stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        for (var i = 0; i < Depth; i++)
            free.Add(new TileBatch(batch, feed.TileBytes), CancellationToken.None);
        decoding = Task.Factory.StartNew(() => DecodeAll(decoder, files, batch, threads), CancellationToken.None,
            TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    /// <summary>Gets the batches in order; each is valid until the next is requested.</summary>
    public IEnumerable<TileBatch> All()
    {
        foreach (var batch in full.GetConsumingEnumerable(CancellationToken.None))
        {
            yield return batch;
            free.Add(batch);
        }

        // Rethrows the error or cancellation that ended the decoding.
        decoding.GetAwaiter().GetResult();
    }

    public void Dispose()
    {
        stop.Cancel();
        ((IAsyncResult)decoding).AsyncWaitHandle.WaitOne();
        stop.Dispose();
        free.Dispose();
        full.Dispose();
    }

    private void DecodeAll(TileDecoder decoder, IReadOnlyList<string> files, int size, int threads)
    {
        try
        {
            for (var first = 0; first < files.Count; first += size)
            {
                var batch = free.Take(stop.Token);
                (batch.First, batch.Count) = (first, Math.Min(size, files.Count - first));
                Decode(decoder, files, batch, threads);
                full.Add(batch, stop.Token);
            }
        }
        finally
        {
            full.CompleteAdding();
        }
    }

    private void Decode(TileDecoder decoder, IReadOnlyList<string> files, TileBatch batch, int threads)
    {
        var bytes = feed.TileBytes;
        try
        {
            Parallel.For(0, batch.Count, new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = stop.Token }, i =>
                feed.Prepare(rgb => batch.IsKept[i] = decoder.Decode(files[batch.First + i], rgb), batch.Pixels.AsSpan(i * bytes, bytes)));
        }
        catch (AggregateException faults)
        {
            throw faults.InnerExceptions[0];
        }

        batch.KeptCount = 0;
        for (var i = 0; i < batch.Count; i++)
        {
            if (!batch.IsKept[i])
                continue;
            if (i != batch.KeptCount)
                batch.Pixels.AsSpan(i * bytes, bytes).CopyTo(batch.Pixels.AsSpan(batch.KeptCount * bytes));
            batch.KeptCount++;
        }
    }
}
