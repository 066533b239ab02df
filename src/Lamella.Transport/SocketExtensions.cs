using System.Net.Sockets;

namespace Lamella.Transport;

internal static class SocketExtensions
{
    /// <summary>Lets TCP probe a silent connection, because HTTP/1.1 has no pings. That also keeps it open through firewalls.</summary>
    public static void ProbeWhenSilent(this Socket socket)
    {
        var seconds = (int)CoordinatorChannel.PingInterval.TotalSeconds;
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, seconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, seconds);
    }
}
