namespace Lamella.Storage;

/// <summary>Deletes blobs that the ledger no longer refers to.</summary>
internal static class BlobCollector
{
    /// <summary>Deletes every blob whose name is not in <paramref name="reachable"/>.</summary>
    /// <returns>Number of deleted blobs.</returns>
    public static int Collect(IBlobStore blobs, IReadOnlySet<string> reachable) => Collect(blobs, () => reachable);

    /// <summary>
    /// Deletes unreachable blobs while others arrive. It lists the blobs first, so that one which arrives meanwhile stays.
    /// </summary>
    /// <returns>Number of deleted blobs.</returns>
    public static int Collect(IBlobStore blobs, Func<IReadOnlySet<string>> findReachable)
    {
        var (names, reachable, deleted) = (blobs.List(), findReachable(), 0);
        foreach (var name in names.Where(n => !reachable.Contains(n)))
        {
            blobs.Delete(name);
            deleted++;
        }

        return deleted;
    }
}
