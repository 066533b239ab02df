namespace Lamella.Coordinator.Tests;

/// <summary>A database for one test, optionally on a small disk.</summary>
internal sealed class PostgresMedium : EventStoreMedium
{
    private readonly PostgresServer server;
    private readonly SmallDisk? small;
    private readonly List<PostgresEventStore> stores = [];
    private long tornBytes;

    public PostgresMedium(PostgresServer server, bool isSmall = false)
    {
        server.Require();
        this.server = server;
        if (isSmall)
        {
            small = new SmallDisk(kilobytes: 32 << 10);
            Directory.CreateDirectory(small.Folder);
        }

        Database = server.NewDatabase(small?.Folder);
        Line = new CutLine(server.Socket);
    }

    public override int CrashPointCount => 24;

    public string Database { get; }

    public CutLine Line { get; }

    /// <summary>Gets the connection string through the connection that can be cut.</summary>
    public string ConnectionString
    {
        get
        {
            var settings = server.Settings(Database);
            (settings.Host, settings.Port, settings.SslMode) = ("127.0.0.1", Line.Port, Npgsql.SslMode.Disable);
            return settings.ConnectionString;
        }
    }

    internal override IEventStore Open()
    {
        server.Kill(Database);
        Line.Restore();
        stores.Add(new PostgresEventStore(ConnectionString));
        return stores[^1];
    }

    public override void Fill() => small!.Fill();

    public override void MakeRoom() => small!.MakeRoom();

    /// <summary>Loses the answer first, which also counts the bytes sent; later attempts cut somewhere among them.</summary>
    public override void CrashDuringAppend(int way, Action append)
    {
        var before = Line.Sent;
        if (way == 0)
            Line.CutAtAnswer(stays: true);
        else
            Line.CutAfter((tornBytes * way / CrashPointCount) - 1);
        Assert.ThrowsCode(ErrorCodes.StorageUnavailable, append);
        if (way == 0)
            tornBytes = Line.Sent - before;
    }

    protected override void Dispose(bool disposing)
    {
        stores.ForEach(s => s.Dispose());
        Line.Dispose();
        server.Drop(Database);
        small?.Dispose();
    }
}
