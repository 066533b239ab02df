using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;

namespace Lamella.EndToEnd.Tests;

/// <summary>
/// More callers than the coordinator's process may have handles: a process without a free handle can start no thread, and ends.
/// </summary>
public sealed class HandleLimitTests : FolderTests
{
    private const int Handles = 700, Strangers = 1000;

    [Fact]
    [Trait("Tier", "long")]
    public async Task More_strangers_than_handles_neither_end_the_coordinator_nor_keep_a_site_out()
    {
        var port = Ports.FindFree();
        await DeployedConsortium.DoAsync("coordinator", "init", PathOf("hub"), "--federation", "test", "--address",
            $"127.0.0.1:{port}", "--listen", $"127.0.0.1:{port}");
        using var coordinator = LamellaProcess.StartAs(["sh", "-c", $"ulimit -n {Handles}; exec \"$@\"", "sh"],
            ["coordinator", "run", PathOf("hub")]);
        await coordinator.HearAsync("listens on");
        await File.WriteAllTextAsync(PathOf("code"), (await DeployedConsortium.DoAsync("coordinator", "invite", PathOf("hub"),
            "alder")).Split('\n')[0]);

        var open = new List<SslStream>();
        try
        {
            for (var i = 0; i < Strangers; i++)
                open.Add(await DialAsync(port));
            await DeployedConsortium.DoAsync("site", "join", PathOf("alder"), "--code-file", PathOf("code"));
        }
        finally
        {
            foreach (var stranger in open)
                await stranger.DisposeAsync();
        }

        Assert.Contains($"coordinator admit {PathOf("hub")} alder",
            await DeployedConsortium.DoAsync("coordinator", "status", PathOf("hub")));
        Assert.False(coordinator.HasExited);
    }

    private static async Task<SslStream> DialAsync(int port)
    {
        var client = new TcpClient();
        await client.ConnectAsync("127.0.0.1", port);
        var tls = new SslStream(client.GetStream(), leaveInnerStreamOpen: false, (_, presented, _, _) => presented is not null);
        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions
            {
                TargetHost = "127.0.0.1",
                EnabledSslProtocols = SslProtocols.Tls13,
                ApplicationProtocols = [SslApplicationProtocol.Http2]
            });
        return tls;
    }
}
