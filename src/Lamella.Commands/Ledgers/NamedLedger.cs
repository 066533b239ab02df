using System.Collections;

namespace Lamella.Commands;

/// <summary>
/// Opens a ledger: a file, or the folder of a site or coordinator. A running program locks its ledger, so it exports it to a temporary
/// file, which is deleted on dispose.
/// </summary>
internal sealed class NamedLedger : IEnumerable<LedgerEntry>, IDisposable
{
    /// <summary>Name of the ledger's file in a folder.</summary>
    public const string StoreName = "ledger.db";

    private static readonly string[] Sockets = ["site.sock", "admin.sock"];
    private readonly LedgerSource source;
    private readonly string? temporary;

    private NamedLedger(LedgerSource source, string? temporary) => (this.source, this.temporary) = (source, temporary);

    /// <exception cref="LamellaException">There is no ledger.</exception>
    public static NamedLedger Open(string path)
    {
        if (!Directory.Exists(path))
            return new NamedLedger(LedgerSource.Open(path), null);
        foreach (var socket in Sockets.Select(s => Path.Combine(path, s)).Where(File.Exists))
        {
            using var client = new LocalClient(socket, "");
            if (client.IsRunningAsync(CancellationToken.None).GetAwaiter().GetResult())
                return Fetch(client);
        }

        return new NamedLedger(LedgerSource.Open(Path.Combine(path, StoreName)), null);
    }

    public IEnumerator<LedgerEntry> GetEnumerator() => source.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public void Dispose()
    {
        source.Dispose();
        if (temporary is not null)
            Directory.Delete(temporary, recursive: true);
    }

    private static NamedLedger Fetch(LocalClient client)
    {
        var folder = TemporarySpace.CreateFolder();
        var file = Path.Combine(folder, "ledger");
        try
        {
            using (var to = File.OpenWrite(file))
                client.CopyAsync("ledger", to, CancellationToken.None).GetAwaiter().GetResult();
            return new NamedLedger(LedgerSource.Open(file), folder);
        }
        catch
        {
            Directory.Delete(folder, recursive: true);
            throw;
        }
    }
}
