using Microsoft.Data.Sqlite;

namespace Lamella.Storage;

/// <summary>Recognises disk errors of SQLite.</summary>
internal static class SqliteErrors
{
    private const int ReadOnly = 8, Full = 13;

    // Extended codes of SQLITE_IOERR (10) for writing: write, fsync, dir_fsync, truncate, delete, shmsize, commit_atomic. SQLite reports
    // SQLITE_FULL for "no space", but not for an exhausted quota or an error while flushing.
    private const int Write = 778, Flush = 1034, FlushFolder = 1290, Truncate = 1546, Delete = 2570, SharedMemorySize = 4874,
        CommitAtomic = 7690;

    // Extended codes of SQLITE_IOERR for locks: unlock, rdlock, checkreservedlock, lock, shmlock.
    private const int Unlock = 2058, ReadLock = 2314, CheckLock = 3594, Lock = 3850, SharedMemoryLock = 5130;

    /// <summary>Gets whether the file system has refused a lock that no other program holds.</summary>
    public static bool LacksLocks(SqliteException fault) =>
        fault.SqliteExtendedErrorCode is Unlock or ReadLock or CheckLock or Lock or SharedMemoryLock;

    /// <summary>Gets whether the disk is full or not writable. Read errors are different, because free space would not help.</summary>
    public static bool IsFull(SqliteException fault) =>
        fault.SqliteErrorCode is ReadOnly or Full
            || fault.SqliteExtendedErrorCode is Write or Flush or FlushFolder or Truncate or Delete or SharedMemorySize or CommitAtomic;
}
