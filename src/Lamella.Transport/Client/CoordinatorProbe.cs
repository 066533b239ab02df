using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Lamella.Transport;

/// <summary>
/// Checks the way to a coordinator step by step, to show where it fails. It sends neither the site's certificate nor its name. Each step
/// opens its own connection.
/// </summary>
/// <param name="address">The coordinator, host:port.</param>
/// <param name="proxy">The hospital's proxy; null: none.</param>
/// <param name="authority">The federation's authority; null: unknown.</param>
internal sealed class CoordinatorProbe(string address, Uri? proxy, X509Certificate2? authority)
{
    private const int MaxHeadBytes = 8 << 10;

    private readonly (string Host, int Port) endpoint = Split(address);

    /// <summary>Gets how often a site sends a ping on this path.</summary>
    internal static TimeSpan PingInterval => CoordinatorChannel.PingInterval;

    /// <summary>Gets the coordinator's address, host:port.</summary>
    public string Address => address;

    /// <summary>Gets the address to connect to: the proxy's, if there is one.</summary>
    public string Target => proxy is null ? address : $"{proxy.Host}:{proxy.Port}";

    /// <summary>Resolves the host name of <see cref="Target"/>.</summary>
    /// <exception cref="LamellaException">The name is unknown (<see cref="ErrorCodes.Unreachable"/>).</exception>
    public async Task<IReadOnlyList<IPAddress>> ResolveAsync(CancellationToken cancellation)
    {
        var host = proxy?.Host ?? endpoint.Host;
        try
        {
            return await Dns.GetHostAddressesAsync(host, cancellation);
        }
        catch (SocketException fault)
        {
            throw new LamellaException(ErrorCodes.Unreachable, $"The host name '{host}' is unknown: {fault.Message}.",
                "Check the spelling. If it is right, ask the network team to add the name to this machine's DNS.", fault);
        }
    }

    /// <summary>Opens a TCP connection and closes it.</summary>
    /// <exception cref="LamellaException">The connection failed (<see cref="ErrorCodes.Unreachable"/>).</exception>
    public async Task ConnectAsync(CancellationToken cancellation)
    {
        await using var stream = await DialAsync(cancellation);
    }

    /// <summary>Lets the proxy connect to the coordinator, and closes the connection.</summary>
    /// <exception cref="LamellaException">The proxy refused (<see cref="ErrorCodes.ProxyRefused"/>).</exception>
    public async Task ConnectProxyAsync(CancellationToken cancellation)
    {
        await using var stream = await DialAsync(cancellation);
        await PassProxyAsync(stream, cancellation);
    }

    /// <summary>Performs a TLS handshake with the server at the coordinator's address.</summary>
    /// <exception cref="LamellaException">
    /// No server speaks TLS 1.3 there (<see cref="ErrorCodes.Unreachable"/>), or it does not support HTTP/2 (<see
    /// cref="ErrorCodes.Http2Missing"/>).
    /// </exception>
    public async Task<HandshakeResult> HandshakeAsync(CancellationToken cancellation)
    {
        var (tls, answer) = await ShakeAsync(cancellation);
        await tls.DisposeAsync();
        return answer;
    }

    /// <summary>Gets the coordinator's time, to the second; null when the answer has none.</summary>
    /// <exception cref="LamellaException">
    /// The server is not the coordinator (<see cref="ErrorCodes.TlsIntercepted"/>), or does not answer.
    /// </exception>
    public async Task<DateTimeOffset?> GetServerTimeAsync(CancellationToken cancellation)
    {
        using var client = new HttpClient(new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectCallback = (_, stop) => PlainAsync(stop),
            SslOptions = Options((presented, errors) => AnswerOf(presented, errors) is { IsCoordinator: not false, HasName: true })
        });
        using var request = new HttpRequestMessage(HttpMethod.Head,
            $"https://{address}/")
        { Version = HttpVersion.Version20, VersionPolicy = HttpVersionPolicy.RequestVersionExact };
        try
        {
            using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
            return response.Headers.Date;
        }
        catch (HttpRequestException fault)
        {
            throw new LamellaException(ErrorCodes.Unreachable,
                $"The server at {address} did not answer a request: {fault.InnerException?.Message ?? fault.Message}",
                "See the checks above.", fault);
        }
    }

    private static (string Host, int Port) Split(string address)
    {
        var colon = address.LastIndexOf(':');
        return colon > 0 && !address.Contains('/') && ushort.TryParse(address.AsSpan(colon + 1), out var port) && port > 0
            ? (address[..colon].Trim('[', ']'), port)
            : throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid coordinator address: '{address}'.",
                "Write host:port, such as lamella.example.org:7443.");
    }

    private SslClientAuthenticationOptions Options(Func<X509Certificate2?, SslPolicyErrors, bool> accept) => new()
    {
        TargetHost = endpoint.Host,
        EnabledSslProtocols = SslProtocols.Tls13,
        ApplicationProtocols = [SslApplicationProtocol.Http2],
        RemoteCertificateValidationCallback = (_, presented, _, errors) => accept(presented as X509Certificate2, errors),
    };

    private async Task<(SslStream Stream, HandshakeResult Answer)> ShakeAsync(CancellationToken cancellation)
    {
        var tls = new SslStream(await PlainAsync(cancellation));
        HandshakeResult? seen = null;
        try
        {
            // Accepts any certificate: it is only reported, and nothing is sent.
            await tls.AuthenticateAsClientAsync(Options((presented, errors) => (seen = AnswerOf(presented, errors)) is not null),
                cancellation);
            return (tls, seen! with { IsHttp2 = tls.NegotiatedApplicationProtocol == SslApplicationProtocol.Http2 });
        }
        catch (Exception fault) when (fault is AuthenticationException or IOException or SocketException)
        {
            await tls.DisposeAsync();
            throw HandshakeFaults.Find(address, fault) ?? new LamellaException(
                ErrorCodes.Unreachable, $"The TLS 1.3 handshake with {address} failed: {(fault.InnerException ?? fault).Message}",
                "Ask the coordinator's administrator whether it is running, and the network team which devices are in between.", fault);
        }
        catch
        {
            await tls.DisposeAsync();
            throw;
        }
    }

    private HandshakeResult? AnswerOf(X509Certificate2? presented, SslPolicyErrors errors) =>
        presented is null ? null : new HandshakeResult(
        IsHttp2: false,
        presented.Issuer,
        Convert.ToHexStringLower(SHA256.HashData(presented.PublicKey.ExportSubjectPublicKeyInfo())),
        !errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch),
        !errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors),
        // A wrong clock is reported separately, not as a wrong server.
        authority is null ? null
            : AuthorityChain.IsValid(authority, presented, AuthorityChain.ServerUse, atAnyTime: true))
        { Host = HandshakeFaults.HostOf(presented) };

    /// <summary>Connects to the coordinator's address, through the proxy if there is one.</summary>
    private async ValueTask<Stream> PlainAsync(CancellationToken cancellation)
    {
        var stream = await DialAsync(cancellation);
        try
        {
            if (proxy is not null)
                await PassProxyAsync(stream, cancellation);
            return stream;
        }
        catch
        {
            await stream.DisposeAsync();
            throw;
        }
    }

    private async Task<Stream> DialAsync(CancellationToken cancellation)
    {
        var (host, port) = proxy is null ? endpoint : (proxy.Host, proxy.Port);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(host, port, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch (SocketException fault)
        {
            socket.Dispose();
            throw new LamellaException(
                ErrorCodes.Unreachable,
                $"{(proxy is null ? "The coordinator" : "The proxy")} at {host}:{port} is unreachable: {fault.Message}.",
                proxy is null ? $"Ask the coordinator's administrator whether it is running. If it is, allow outgoing TCP connections to "
                    + $"{host}:{port} in the firewall, or use the hospital's proxy: --proxy when joining, or 'proxy' in site.json."
                    : "Correct the proxy's address in site.json.", fault);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private async Task PassProxyAsync(Stream stream, CancellationToken cancellation)
    {
        var user = proxy!.UserInfo.Length == 0 ? ""
            : $"Proxy-Authorization: Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(proxy.UserInfo)))}\r\n";
        await stream.WriteAsync(Encoding.ASCII.GetBytes($"CONNECT {address} HTTP/1.1\r\nHost: {address}\r\n{user}\r\n"), cancellation);
        var status = (await HeadAsync(stream, cancellation)).Split(' ', 3);
        if (status is ["HTTP/1.1" or "HTTP/1.0", "200", ..])
            return;
        var said = status.Length > 1 ? $" (HTTP {status[1]})" : "";
        throw status is [_, "407", ..]
            ? new LamellaException(ErrorCodes.ProxyRefused, $"The proxy rejected the user name and password{said}.",
                "Correct 'proxy' in the site's site.json: http://user:password@host:port.")
            : new LamellaException(ErrorCodes.ProxyRefused, $"The proxy refused the connection to {address}{said}.",
                $"Allow CONNECT to {address} in the proxy, or correct 'proxy' in the site's site.json.");
    }

    /// <summary>Reads a proxy's answer byte by byte, to leave what follows it in the stream.</summary>
    private static async Task<string> HeadAsync(Stream stream, CancellationToken cancellation)
    {
        var head = new StringBuilder();
        var one = new byte[1];
        while (head.Length < MaxHeadBytes && await stream.ReadAsync(one, cancellation) > 0)
        {
            head.Append((char)one[0]);
            if (one[0] == '\n' && head.ToString().EndsWith("\r\n\r\n", StringComparison.Ordinal))
                break;
        }

        return head.ToString();
    }
}
