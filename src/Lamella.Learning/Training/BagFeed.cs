using System.Collections.Concurrent;

namespace Lamella.Learning;

/// <summary>
/// Supplies bags in a known order while a background thread reads ahead. Memory is limited to the cache, the bags in use, and
/// <c>readAhead</c> reused buffers. Tensors are created only on the calling thread.
/// </summary>
internal sealed class BagFeed : IDisposable
{
    /// <summary>Bags with more features, 32 MiB of them, are read only one ahead.</summary>
    private const long LargeBagElements = 8 << 20;

    private readonly BagCache cache;
    private readonly IReadOnlyList<IBagSource> order;
    private readonly int readAhead;
    private readonly Queue<(BagRequest Request, Tensor? Buffer)> ahead = new();
    private readonly List<(BagRequest Request, Tensor Buffer)> inUse = [];
    private readonly Stack<Tensor> free = new();
    private readonly BlockingCollection<BagRequest> unread = [];
    private readonly long maxElements;
    private Thread? reader;
    private int scheduled;

    public BagFeed(IReadOnlyList<IBagSource> order, BagCache cache, int readAhead)
    {
        this.order = order;
        this.cache = cache;
        maxElements = order.Count == 0 ? 0 : order.Max(b => (long)b.Count * b.Dimension);
        this.readAhead = maxElements > LargeBagElements ? 1 : readAhead;
    }

    /// <summary>Gets the next bag [count, dimension]; valid until <see cref="Release"/>.</summary>
    public Tensor Next(CancellationToken cancellation)
    {
        while (ahead.Count <= readAhead && scheduled < order.Count)
            Schedule(order[scheduled++]);
        var (request, buffer) = ahead.Dequeue();
        if (buffer is not null)
            inUse.Add((request, buffer));
        return request.Wait(cancellation);
    }

    /// <summary>Releases all bags taken so far.</summary>
    public void Release()
    {
        foreach (var (request, buffer) in inUse)
        {
            request.Dispose();
            free.Push(buffer);
        }

        inUse.Clear();
    }

    public void Dispose()
    {
        // Finish reading the requested bags: another trainer may be waiting for one in the cache.
        unread.CompleteAdding();
        reader?.Join();
        Release();
        foreach (var (request, buffer) in ahead.Where(a => a.Buffer is not null))
        {
            request.Dispose();
            buffer!.Dispose();
        }

        foreach (var buffer in free)
            buffer.Dispose();
        unread.Dispose();
    }

    private void Schedule(IBagSource bag)
    {
        Tensor? buffer = null;
        if (cache.Find(bag, out var isNew) is not { } request)
        {
            buffer = free.TryPop(out var used) ? used : empty(maxElements).DetachFromDisposeScope();
            using var flat = buffer.narrow(0, 0, (long)bag.Count * bag.Dimension);
            request = new BagRequest(bag, flat.view(bag.Count, bag.Dimension).DetachFromDisposeScope());
            isNew = true;
        }

        ahead.Enqueue((request, buffer));
        if (!isNew)
            return;

        // A single bag has nothing to be read ahead of, and a thread would cost more than its prediction.
        if (order.Count == 1)
        {
            request.Read();
            return;
        }

        unread.Add(request);
        if (reader is null)
        {
            reader = new Thread(ReadAll) { IsBackground = true, Name = "bag reader" };
            reader.Start();
        }
    }

    private void ReadAll()
    {
        foreach (var request in unread.GetConsumingEnumerable())
            request.Read();
    }
}
