using System.Collections.Concurrent;

namespace Lamella.Coordinator;

/// <summary>
/// Remembers the last files of each site until a statement names them; before that, no ledger entry protects them from deletion.
/// </summary>
internal sealed class ArrivedFiles : ILedgerListener
{
    private readonly ConcurrentDictionary<SiteId, string[]> files = [];

    public IReadOnlyCollection<string> List() => [.. files.Values.SelectMany(names => names)];

    public void Add(SiteId site, string sha256) =>
        files.AddOrUpdate(site, [sha256], (_, names) => [.. names.Except([sha256]).Append(sha256).TakeLast(StatementFile.MaxCount)]);

    /// <summary>Forgets the files that a statement names, and those that arrived before them.</summary>
    public void OnEvent(LedgerEvent e, FederationState state, bool isNew)
    {
        if (e is not SiteStatement statement)
            return;
        foreach (var file in StatementFile.ListOf(statement))
            files.AddOrUpdate(statement.Site, [], (_, names) => names[(Array.IndexOf(names, file.Sha256) + 1)..]);
    }
}
