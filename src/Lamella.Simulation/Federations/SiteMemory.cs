using System.Collections.Concurrent;

namespace Lamella.Simulation;

/// <summary>Stores in memory what a hospital has on disk. A simulation resumes from the ledger and committed rounds.</summary>
internal sealed class SiteMemory(SiteId site) : IEventStore, IOutbox, IUpdateStore, IRecordStore, IMaskStore
{
    private readonly List<LedgerEntry> entries = [];
    private readonly ConcurrentDictionary<string, object> records = [];
    private readonly ConcurrentDictionary<RunId, (string Sha256, MemoryStream Content)> updates = [];
    private IReadOnlyList<SignedStatement> outbox = [];

    public long Count => entries.Count;

    public void Append(IReadOnlyList<LedgerEntry> added) => entries.AddRange(added);

    public IEnumerable<LedgerEntry> Read(long from, int maxCount = int.MaxValue) => entries.Skip((int)from).Take(maxCount);

    public IReadOnlyList<SignedStatement> Load() => outbox;

    public void Save(IReadOnlyList<SignedStatement> statements) => outbox = [.. statements];

    public string Save(RunId run, Action<Stream> write)
    {
        var content = new MemoryStream();
        using var hashed = new HashingStream(content);
        write(hashed);
        updates[run] = (hashed.Sha256, content);
        return hashed.Sha256;
    }

    /// <summary>A simulated key is public like a simulated signature, so that a resumed simulation stays in its attempt.</summary>
    public MaskRecord Read(string study, int attempt) => Read<MaskRecord>(study) is { } known && known.Attempt == attempt ? known
        : new MaskRecord(attempt, MaskKey.ToSecret(SHA256.HashData(Encoding.UTF8.GetBytes($"{site} {study} {attempt}"))));

    public void Save(string study, MaskRecord record) => Replace(study, record);

    public void KeepOnly(IReadOnlyCollection<string> studies)
    {
    }

    /// <summary>Gets the file of a run's last update; null for an earlier one.</summary>
    public MemoryStream? Find(UpdateSubmitted update) =>
        updates.TryGetValue(update.Run, out var last) && last.Sha256 == update.Update ? last.Content : null;

    /// <summary>Forgets the updates of runs that have ended.</summary>
    public void KeepUpdatesOf(IEnumerable<RunId> openRuns)
    {
        foreach (var run in updates.Keys.Except(openRuns))
            updates.TryRemove(run, out _);
    }

    public T? Read<T>(string path)
        where T : class => (T?)records.GetValueOrDefault(path);

    public void Replace<T>(string path, T record)
        where T : class => records[path] = record;

    public void Dispose()
    {
    }
}
