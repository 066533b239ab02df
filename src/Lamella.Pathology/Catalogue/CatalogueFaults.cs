using Microsoft.Data.Sqlite;

namespace Lamella.Pathology;

/// <summary>Explains SQLite's errors about a store's catalogue. Only a damaged catalogue calls for a backup.</summary>
internal static class CatalogueFaults
{
    // SQLite's primary result codes.
    private const int Busy = 5, ReadOnly = 8, DiskError = 10, CannotOpen = 14;

    public static LamellaException Explain(string path, SqliteException fault)
    {
        var catalogue = $"the store's catalogue '{path}'";
        if (SqliteErrors.LacksLocks(fault))
            return FileLocks.CreateFault(catalogue, fault);
        if (fault.SqliteErrorCode is ReadOnly or CannotOpen)
            return Create(ErrorCodes.StoreUnusable, "Opening", "Check that this account may read and write the file and its folder.");
        if (SqliteErrors.IsFull(fault))
            return Create(ErrorCodes.DiskFull, "Writing", "Free some disk space, then try again.");

        return fault.SqliteErrorCode switch
        {
            // SQLite reports a missing lock service as a lock that is taken.
            Busy => Create(ErrorCodes.StoreUnusable, "Locking", "If another program uses the store, wait until it has finished. "
                + $"Otherwise, its file system has no working locks. {FileLocks.Remedy}"),
            DiskError => Create(ErrorCodes.StoreUnusable, "Reading", "Check the disk and the network share, then try again."),
            _ => Create(ErrorCodes.StoreUnusable, "Reading", "Restore it from a backup, or extract into a new folder."),
        };

        LamellaException Create(string code, string action, string remedy) =>
            new(code, $"{action} {catalogue} failed: {fault.Message}", remedy, fault);
    }
}
