namespace Lamella.Storage.Tests;

/// <summary>
/// A ledger's file and write-ahead log, optionally on a small disk. To simulate a crash, it restores the files of that moment after the
/// store has released its locks.
/// </summary>
internal sealed class SqliteMedium : EventStoreMedium
{
    private readonly TemporaryFolder plain = new();
    private readonly SmallDisk? small;
    private SqliteEventStore? store;
    private bool isFull;

    public SqliteMedium(SmallDisk? small = null)
    {
        this.small = small;
        Directory.CreateDirectory(Folder);
    }

    public override int CrashPointCount => 64;

    public string Path => System.IO.Path.Combine(Folder, "ledger.db");

    private string Folder => small?.Folder ?? plain.FullName;

    internal override IEventStore Open()
    {
        Crash(Snapshot());
        return store = new SqliteEventStore(Path);
    }

    public override void Fill()
    {
        small!.Fill(leave: 64 << 10);
        isFull = true;
    }

    public override void MakeRoom()
    {
        small!.MakeRoom();
        isFull = false;
    }

    /// <summary>The log grows with an append; a crash cuts it somewhere between the two lengths.</summary>
    public override void CrashDuringAppend(int way, Action append)
    {
        var before = LogLength();
        append();
        var grown = LogLength() - before;
        Assert.True(grown > CrashPointCount, $"the log has grown by {grown} bytes");
        Crash(Snapshot(before + (grown * way / CrashPointCount)));
    }

    /// <summary>Length of the write-ahead log, in bytes.</summary>
    public long LogLength() => new FileInfo(Path + "-wal").Length;

    /// <summary>Copies the files; the log up to a length.</summary>
    public IReadOnlyDictionary<string, byte[]> Snapshot(long logLength = long.MaxValue) => Directory.EnumerateFiles(Folder).ToDictionary(
        f => f, f => File.ReadAllBytes(f) is var bytes && f.EndsWith("-wal", StringComparison.Ordinal)
            ? bytes[..(int)Math.Min(bytes.Length, logLength)] : bytes);

    /// <summary>Ends the process and leaves these files.</summary>
    public void Crash(IReadOnlyDictionary<string, byte[]> files)
    {
        var free = isFull ? (int)new DriveInfo(Folder).AvailableFreeSpace : 0;
        store?.Dispose();
        store = null;

        // A process that another test is starting can keep the deleted files open, so their space may not be free yet.
        if (isFull)
            small!.Fill(leave: 1 << 20);
        foreach (var file in Directory.EnumerateFiles(Folder))
            File.Delete(file);
        foreach (var (path, bytes) in files)
            File.WriteAllBytes(path, bytes);
        if (isFull)
            small!.Fill(leave: free);
    }

    protected override void Dispose(bool disposing)
    {
        store?.Dispose();
        small?.Dispose();
        plain.Dispose();
    }
}
