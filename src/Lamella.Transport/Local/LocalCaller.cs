using System.Runtime.InteropServices;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;

namespace Lamella.Transport;

/// <summary>Identifies callers on the local socket by what the kernel reports (SO_PEERCRED, unix(7)).</summary>
internal static class LocalCaller
{
    private const int Socket = 1, PeerCredentials = 17, Length = 12, UserAt = 4;

    /// <summary>
    /// Gets the account's name, <c>uid N</c> where it has none, or "unknown" where the system does not report it. A guest acts for an
    /// account of its own, such as <c>console:ada</c>.
    /// </summary>
    public static string AccountOf(HttpContext call)
    {
        if (call.Features.Get<GuestSocket>() is { } guest)
            return $"{guest.Guest}:{call.Request.Headers[GuestSocket.PersonHeader]}";
        if (!OperatingSystem.IsLinux() || call.Features.Get<IConnectionSocketFeature>()?.Socket is not { } socket)
            return "unknown";
        Span<byte> credentials = stackalloc byte[Length];
        return socket.GetRawSocketOption(Socket, PeerCredentials, credentials) == Length
            ? WordsFor(MemoryMarshal.Read<uint>(credentials[UserAt..])) : "unknown";
    }

    /// <summary>Gets the name of an account; null where it has none.</summary>
    public static string? NameOf(uint user) => SystemAccounts.FindName(user);

    private static string WordsFor(uint user) => NameOf(user) ?? $"uid {user}";
}
