namespace Lamella.Learning;

/// <summary>
/// Caches bags as tensors, up to a memory limit, for any number of trainers. Thread-safe. The first bags stay until the cache is disposed,
/// because replacing the oldest would evict each bag just before its next use. Features are copied into the engine's aligned memory,
/// because the last bits of a product depend on alignment.
/// </summary>
/// <param name="megabytes">Maximum size.</param>
internal sealed class BagCache(int megabytes) : IDisposable
{
    /// <summary>A larger bag is cached only if it cannot seek. Few would fit, so they would cost all the memory and save little.</summary>
    private const long MaxSeekingBytes = 16 << 20;

    private readonly Lock gate = new();
    private readonly Dictionary<IBagSource, BagRequest> held = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<IBagSource> seen = new(ReferenceEqualityComparer.Instance);
    private long left = (long)megabytes << 20;

    /// <summary>Gets the number of cached bags.</summary>
    public int Count => held.Count;

    public void Dispose()
    {
        lock (gate)
        {
            foreach (var request in held.Values)
                request.Dispose();
            held.Clear();
            seen.Clear();
        }
    }

    /// <summary>
    /// Gets the request for a bag; the caller must read a new one (<paramref name="isNew"/>). Returns null if the cache is full, and at the
    /// first use of a bag that can seek: reading it again costs less than memory for a bag that is used once.
    /// </summary>
    internal BagRequest? Find(IBagSource bag, out bool isNew)
    {
        var canSeek = bag.CanSeek;
        lock (gate)
        {
            isNew = false;
            if (held.TryGetValue(bag, out var found) && !found.HasFailed)
                return found;
            var bytes = (long)bag.Count * bag.Dimension * sizeof(float);
            if (canSeek && bytes > MaxSeekingBytes)
                return null;
            if (found is null && (bytes > left || (canSeek && seen.Add(bag))))
                return null;
            if (found is null)
                left -= bytes;
            found?.Dispose();
            isNew = true;
            return held[bag] = new BagRequest(bag, empty(bag.Count, bag.Dimension).DetachFromDisposeScope());
        }
    }
}
