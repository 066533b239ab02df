using System.Net;
using System.Net.Sockets;

namespace Lamella.Testing;

/// <summary>
/// Reserves TCP ports on loopback. They are below the range that the kernel gives to connections and to listeners on port 0. The UDP
/// port of the same number is the lock between test programs: only one can bind it, and it is released when that program ends.
/// </summary>
internal static class Ports
{
    private const int First = 20_000, Count = 32_768 - First;

    private static readonly List<Socket> Locks = [];

    /// <summary>Programs start at different ports, so that they seldom meet or reuse each other's.</summary>
    private static int next = (int)(Environment.ProcessId * 257L % Count);

    /// <summary>Gets a port that nobody listens on, and that no other caller gets while this process lives.</summary>
    public static int FindFree()
    {
        lock (Locks)
        {
            for (var tried = 0; tried < Count; tried++)
            {
                var port = First + (next++ % Count);
                if (TryBind(SocketType.Dgram, ProtocolType.Udp, port) is not { } held)
                    continue;
                Locks.Add(held);

                // The probe never listens, so it cannot block the port even if a starting child process briefly shares it.
                using var probe = TryBind(SocketType.Stream, ProtocolType.Tcp, port);
                if (probe is not null)
                    return port;
            }
        }

        throw new InvalidOperationException($"All {Count} ports from {First} on are in use.");
    }

    private static Socket? TryBind(SocketType type, ProtocolType protocol, int port)
    {
        var socket = new Socket(AddressFamily.InterNetwork, type, protocol);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return socket;
        }
        catch (SocketException fault) when (fault.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied)
        {
            socket.Dispose();
            return null;
        }
    }
}
