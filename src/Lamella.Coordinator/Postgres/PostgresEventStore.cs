using System.Diagnostics;

namespace Lamella.Coordinator;

/// <summary>
/// Stores a ledger in a schema of a PostgreSQL database, version 15 or newer. Each append is durable. The only writer holds a lock of its
/// connection. After a lost connection it reconnects, and checks whether the last append succeeded.
/// </summary>
internal sealed class PostgresEventStore : IEventStore
{
    /// <summary>Number of entries per read.</summary>
    private const int PageEntries = 64;

    /// <summary>If the server does not answer for this long, the next attempt waits, because callers have other work.</summary>
    private static readonly TimeSpan LongTry = TimeSpan.FromSeconds(1);

    private readonly Lock gate = new();
    private readonly PostgresLocation place;

    /// <summary>The session; null after a lost connection.</summary>
    private PostgresSession? session;
    private PostgresConnectionId backend;
    private string? lastHash;

    /// <summary>Entries of an append without an answer, which may or may not be stored.</summary>
    private IReadOnlyList<LedgerEntry> unconfirmed = [];
    private (LamellaException Fault, long Since, TimeSpan Length)? retryPause;
    private bool isDisposed;

    /// <summary>Opens the ledger, or creates one if the schema is empty or missing.</summary>
    /// <param name="connectionString">
    /// The Npgsql connection string: <c>Host=...;Database=...;Username=...</c>. Use the server directly, or a pooler in session mode.
    /// </param>
    /// <param name="schema">The ledger's schema; a database can contain several ledgers.</param>
    /// <exception cref="LamellaException">
    /// The database is unreachable, unusable, of a newer version, or in use by another process.
    /// </exception>
    public PostgresEventStore(string connectionString, string schema = "lamella")
    {
        place = new PostgresLocation(connectionString, schema);
        UseSession(PostgresSession.Open(place, PostgresConnectionId.None));
        try
        {
            var last = Guarded(() => session!.Entries.Last());
            (Count, lastHash) = last is { } l ? (l.Index + 1, l.Hash) : (0, null);
        }
        catch
        {
            DropSession();
            throw;
        }
    }

    public long Count { get; private set; }

    public void Append(IReadOnlyList<LedgerEntry> entries)
    {
        lock (gate)
        {
            for (var i = 0; i < entries.Count; i++)
            {
                if (entries[i].Index != Count + i)
                    throw new ArgumentException($"Entry {Count + i} is next, not {entries[i].Index}.", nameof(entries));
            }

            if (entries.Count == 0)
                return;
            Write(entries);
            unconfirmed = [];
            Count += entries.Count;
            lastHash = entries[^1].Hash;
        }
    }

    public IEnumerable<LedgerEntry> Read(long from, int maxCount = int.MaxValue)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(from);
        ArgumentOutOfRangeException.ThrowIfNegative(maxCount);
        return ReadPages(from, maxCount);
    }

    public void Dispose()
    {
        lock (gate)
        {
            isDisposed = true;
            DropSession();
        }
    }

    private void Write(IReadOnlyList<LedgerEntry> entries)
    {
        var open = Ready();
        try
        {
            open.Entries.Insert(entries);
            return;
        }
        catch (Exception fault) when (PostgresErrors.IsLost(fault))
        {
            DropSession();
        }
        catch (Exception fault) when (PostgresErrors.IsOfDatabase(fault))
        {
            throw PostgresErrors.Translated(place, fault, isOpen: true);
        }

        unconfirmed = entries;
        if (!Return())
            Guarded(() => session!.Entries.Insert(entries));
    }

    private IEnumerable<LedgerEntry> ReadPages(long from, int maxCount)
    {
        var count = Count;
        if (from >= count)
            yield break;
        var end = maxCount < count - from ? from + maxCount : count;
        while (from < end)
        {
            var page = Page(from, Math.Min(end, from + PageEntries));
            foreach (var entry in page)
                yield return entry;
            from += page.Count;
        }
    }

    private IReadOnlyList<LedgerEntry> Page(long from, long end)
    {
        lock (gate)
        {
            IReadOnlyList<LedgerEntry> page;
            try
            {
                page = Ready().Entries.Read(from, end);
            }
            catch (Exception fault) when (PostgresErrors.IsLost(fault))
            {
                DropSession();
                page = Guarded(() => Ready().Entries.Read(from, end));
            }
            catch (Exception fault) when (PostgresErrors.IsOfDatabase(fault))
            {
                throw PostgresErrors.Translated(place, fault, isOpen: true);
            }

            if (page.Count != end - from)
                throw PostgresErrors.Unreadable(place, $"entries {from} to {end - 1} are incomplete: only {page.Count} exist",
                    "Restore the database, or use another site's copy of the ledger.");
            return page;
        }
    }

    /// <summary>
    /// Gets a session at the known end. Removes entries of an append that had failed for its caller but succeeded at the server.
    /// </summary>
    private PostgresSession Ready()
    {
        ObjectDisposedException.ThrowIf(isDisposed, this);
        if (session is { IsOpen: false })
            DropSession();
        if (session is null && Return())
            DeleteUnconfirmed();
        unconfirmed = [];
        return session!;
    }

    /// <summary>Removes the doubtful entries; until that succeeds there is no session.</summary>
    private void DeleteUnconfirmed()
    {
        try
        {
            Guarded(() => session!.Entries.RemoveFrom(Count));
        }
        catch
        {
            DropSession();
            throw;
        }
    }

    /// <summary>
    /// Reconnects; returns whether the doubtful entries are stored. The lock shows that the server has finished with the lost connection.
    /// </summary>
    private bool Return()
    {
        if (retryPause is { } r && Stopwatch.GetElapsedTime(r.Since) < r.Length)
            throw new LamellaException(r.Fault.Code, r.Fault.Fault, r.Fault.Remedy, r.Fault);
        retryPause = null;
        var start = Stopwatch.GetTimestamp();
        try
        {
            UseSession(PostgresSession.Open(place, backend));
            return Guarded(IsDoubtfulThere);
        }
        catch (LamellaException fault)
        {
            DropSession();
            if (Stopwatch.GetElapsedTime(start) is var length && length > LongTry && fault.Code == ErrorCodes.StorageUnavailable)
                retryPause = (fault, Stopwatch.GetTimestamp(), length);
            throw;
        }
    }

    private bool IsDoubtfulThere()
    {
        var known = lastHash is null ? [] : new[] { (Count - 1, lastHash) };
        var found = session!.Entries.Hashes(Count - known.Length, known.Length + unconfirmed.Count + 1);
        if (found.SequenceEqual(known))
            return false;
        if (found.SequenceEqual(known.Concat(unconfirmed.Select(e => (e.Index, e.Hash)))))
            return true;
        throw PostgresErrors.Unreadable(
            place,
            $"it no longer has the {Count} entries that it had before the connection was lost",
            "Find out who changed or restored it; sites' copies show its earlier content. Then restart the coordinator.");
    }

    private T Guarded<T>(Func<T> act)
    {
        try
        {
            return act();
        }
        catch (Exception fault) when (PostgresErrors.IsOfDatabase(fault))
        {
            if (PostgresErrors.IsLost(fault))
                DropSession();
            throw PostgresErrors.Translated(place, fault, isOpen: true);
        }
    }

    private void Guarded(Action act) => Guarded(() =>
    {
        act();
        return true;
    });

    private void UseSession(PostgresSession opened) => (session, backend) = (opened, opened.Backend);

    private void DropSession()
    {
        session?.Dispose();
        session = null;
    }
}
