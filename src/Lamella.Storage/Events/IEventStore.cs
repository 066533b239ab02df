namespace Lamella.Storage;

/// <summary>
/// A durable, append-only store of ledger entries. Lamella.Federation verifies them. Every implementation passes the same conformance
/// suite.
/// </summary>
internal interface IEventStore : IDisposable
{
    /// <summary>Gets the number of entries, which is the index of the next one.</summary>
    long Count { get; }

    /// <summary>
    /// Appends entries in order, the first with index <see cref="Count"/>: either all of them, durably, or none, even after a crash.
    /// </summary>
    /// <exception cref="ArgumentException">An index is wrong; nothing is appended.</exception>
    /// <exception cref="LamellaException">
    /// The disk is full (<see cref="ErrorCodes.DiskFull"/>), or the database is unavailable
    /// (<see cref="ErrorCodes.StorageUnavailable"/>); the store stays usable.
    /// </exception>
    void Append(IReadOnlyList<LedgerEntry> entries);

    /// <summary>
    /// Reads entries from an index on, in order. Entries appended meanwhile may be missing. Several reads can run at once.
    /// </summary>
    /// <param name="from">First index, from 0.</param>
    /// <param name="maxCount">Maximum number of entries.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is negative.</exception>
    IEnumerable<LedgerEntry> Read(long from, int maxCount = int.MaxValue);
}
