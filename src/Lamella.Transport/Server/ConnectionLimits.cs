using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;

namespace Lamella.Transport;

/// <summary>
/// Limits the connections to the coordinator's ports. .NET ends a process that has no handles left to start a thread, so at least half of
/// them stay free. A caller is a stranger until its certificate shows an enrolled site. Strangers have a few seconds, and when there are
/// too many, the newest replaces the oldest.
/// </summary>
/// <param name="maxHandles">Maximum number of open handles of the process; null: the system's limit.</param>
internal sealed class ConnectionLimits(TimeProvider time, long? maxHandles = null)
{
    /// <summary>Maximum number of strangers.</summary>
    public const int MaxUnauthenticated = 1024;

    /// <summary>Maximum number of strangers from one address.</summary>
    public const int MaxPerAddress = 256;

    /// <summary>Maximum number of connections of an enrolled site; it needs up to a dozen.</summary>
    public const int MaxPerSite = 64;

    /// <summary>How long a stranger's connection may last: enough to join over a slow connection.</summary>
    public static readonly TimeSpan UnauthenticatedTimeout = TimeSpan.FromSeconds(10);

    private readonly long maxOpen = (maxHandles ?? ReadMaxHandles()) / 2;
    private readonly Lock gate = new();
    private readonly List<Caller> callers = [];

    /// <summary>Gets the number of open connections of strangers.</summary>
    public int UnauthenticatedCount
    {
        get
        {
            lock (gate)
                return callers.Count(c => c.Site is null);
        }
    }

    /// <summary>Counts a new connection as a stranger's, and closes the oldest ones beyond the limits.</summary>
    internal void Add(ConnectionContext connection)
    {
        var caller = new Caller(connection, AddressOf(connection.RemoteEndPoint));
        caller.TimeoutTimer = time.CreateTimer(_ => caller.Close("No certificate of an enrolled site was presented in time."), null,
            UnauthenticatedTimeout,
            Timeout.InfiniteTimeSpan);
        connection.Features.Set(caller);
        End(() =>
        {
            callers.Add(caller);
            var strangers = callers.Where(c => c.Site is null).ToList();
            var room = Math.Min(MaxUnauthenticated, maxOpen - (callers.Count - strangers.Count));
            return FindOldest(strangers.Where(c => c.Address == caller.Address), MaxPerAddress).Union(FindOldest(strangers, room));
        });
        connection.ConnectionClosed.Register(() => Remove(caller));
    }

    /// <summary>Counts a connection as an enrolled site's if its certificate shows one.</summary>
    /// <param name="connection">The connection, after its TLS handshake.</param>
    /// <param name="siteOf">Returns the calling site; null for a stranger.</param>
    public void AssignToSite(ConnectionContext connection, Func<SiteId?> siteOf)
    {
        if (connection.Features.Get<Caller>() is not { } caller || siteOf() is not { } site)
            return;
        caller.TimeoutTimer?.Dispose();
        End(() =>
        {
            caller.Site = site;
            return FindOldest(callers.Where(c => c.Site == site), MaxPerSite);
        });
    }

    private static IEnumerable<Caller> FindOldest(IEnumerable<Caller> oldestFirst, long maxCount) =>
        oldestFirst.SkipLast((int)Math.Clamp(maxCount, 0, int.MaxValue));

    /// <summary>Gets the address; for IPv6 the network, because its owner has all addresses in it.</summary>
    private static string AddressOf(EndPoint? caller)
    {
        const int NetworkBytes = 8;
        var address = (caller as IPEndPoint)?.Address;
        return address is { AddressFamily: AddressFamily.InterNetworkV6, IsIPv4MappedToIPv6: false }
            ? Convert.ToHexString(address.GetAddressBytes().AsSpan(0, NetworkBytes))
            : address?.MapToIPv4().ToString() ?? "";
    }

    private static long ReadMaxHandles()
    {
        const string Limits = "/proc/self/limits", Name = "Max open files";
        var line = File.Exists(Limits) ? File.ReadLines(Limits).FirstOrDefault(l => l.StartsWith(Name, StringComparison.Ordinal)) : null;
        return long.TryParse(line?[Name.Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries)[0], CultureInfo.InvariantCulture,
            out var most) ? most : long.MaxValue;
    }

    private void End(Func<IEnumerable<Caller>> choose)
    {
        List<Caller> surplus;
        lock (gate)
        {
            surplus = [.. choose()];
            callers.RemoveAll(surplus.Contains);
        }

        foreach (var caller in surplus)
            caller.Close("Too many connections.");
    }

    private void Remove(Caller caller)
    {
        caller.TimeoutTimer?.Dispose();
        lock (gate)
            callers.Remove(caller);
    }

    private sealed class Caller(ConnectionContext connection, string address)
    {
        public string Address => address;

        public SiteId? Site { get; set; }

        public ITimer? TimeoutTimer { get; set; }

        /// <summary>Closes the socket before it returns.</summary>
        public void Close(string reason)
        {
            TimeoutTimer?.Dispose();
            connection.Abort(new ConnectionAbortedException(reason));
        }
    }
}
