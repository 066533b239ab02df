using System.Net;
using System.Net.Sockets;

namespace Lamella.EndToEnd.Tests;

public class PortsTests
{
    [Fact]
    public void A_port_is_handed_out_once_and_stays_locked_while_it_is_free_to_listen_on()
    {
        var ports = ParallelEnumerable.Range(0, 20).Select(_ => Ports.FindFree()).ToList();

        Assert.Distinct(ports);
        Assert.All(ports, port =>
        {
            using var listener = new TcpListener(IPAddress.Loopback, port);
            listener.Start();
            var fault = Assert.Throws<SocketException>(() => new UdpClient(new IPEndPoint(IPAddress.Loopback, port)));
            Assert.Equal(SocketError.AddressAlreadyInUse, fault.SocketErrorCode);
        });
    }
}
