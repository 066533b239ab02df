using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Grpc.Core;
using Grpc.Net.Client;

namespace Lamella.Transport;

/// <summary>
/// A site's connection to its coordinator: TLS 1.3, and only the federation's own authority. Pings keep it open through firewalls
/// that close idle connections.
/// </summary>
internal sealed class CoordinatorChannel : IDisposable
{
    /// <summary>
    /// Maximum size of a received message in bytes, so that a coordinator cannot fill a site's memory. The largest it sends are some
    /// hundred ledger entries.
    /// </summary>
    private const int MaxMessageBytes = 64 << 20;

    /// <summary>
    /// How long a connection may be silent before each side pings the other, and how long the answer may take. Both sides notice within
    /// 30 seconds that a firewall drops the connection.
    /// </summary>
    public static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(12);

    private static readonly TimeSpan ConnectWait = TimeSpan.FromSeconds(20);

    private readonly string address;
    private readonly Func<X509Certificate2, bool> isCoordinator;
    private readonly X509Certificate2? authority;
    private LamellaException? rejection;
    private TimeSpan? behind;

    private CoordinatorChannel(string address, X509Certificate2? certificate, X509Certificate2? authority,
        Func<X509Certificate2, bool> isCoordinator, IWebProxy? proxy)
    {
        (this.address, this.authority, this.isCoordinator) = (address, authority, isCoordinator);
        var tls = new SslClientAuthenticationOptions
        {
            EnabledSslProtocols = SslProtocols.Tls13,
            RemoteCertificateValidationCallback = (_, presented, _, errors) => Accept(presented as X509Certificate2, errors),
        };
        if (certificate is not null)
            tls.ClientCertificateContext = SslStreamCertificateContext.Create(certificate, null, offline: true);
        var handler = new SocketsHttpHandler
        {
            SslOptions = tls,
            // The library's own connect does not support proxies.
            ConnectCallback = ConnectAsync,
            KeepAlivePingDelay = PingInterval,
            KeepAlivePingTimeout = PingInterval,
            KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
            PooledConnectionIdleTimeout = Timeout.InfiniteTimeSpan,
            ConnectTimeout = ConnectWait,
            EnableMultipleHttp2Connections = true,
            UseProxy = proxy is not null,
            Proxy = proxy,
            AllowAutoRedirect = false,
            UseCookies = false,
            // A download that is given up must not go on in the background.
            MaxResponseDrainSize = 0,
        };
        Http = new HttpClient(handler, disposeHandler: false)
        {
            BaseAddress = new Uri($"https://{address}"),
            Timeout = Timeout.InfiniteTimeSpan,
        };
        Channel = GrpcChannel.ForAddress(Http.BaseAddress, new GrpcChannelOptions
        {
            HttpHandler = handler,
            DisposeHttpClient = true,
            // Not configurable: blobs come in pieces, and entries in limited numbers.
            MaxReceiveMessageSize = MaxMessageBytes,
            MaxSendMessageSize = null,
        });
    }

    internal GrpcChannel Channel { get; }

    /// <summary>Gets the client for files as HTTP bodies, with the same certificates and proxy.</summary>
    internal HttpClient Http { get; }

    /// <summary>Creates a connection with a site's certificate.</summary>
    public static CoordinatorChannel Of(SiteIdentity identity, IWebProxy? proxy = null) =>
        new(identity.Address, identity.Certificate, identity.Authority,
            presented => AuthorityChain.IsValid(identity.Authority, presented, AuthorityChain.ServerUse), proxy);

    /// <summary>Creates a connection to join with; the join code names the coordinator's key.</summary>
    public static CoordinatorChannel Of(JoinCode code, IWebProxy? proxy = null) =>
        new(code.Address, null, null, presented =>
            SHA256.HashData(presented.PublicKey.ExportSubjectPublicKeyInfo()).AsSpan().SequenceEqual(code.CoordinatorSha256), proxy);

    /// <summary>Gets whether a fault lies in the network and may pass, so that a retry makes sense.</summary>
    public static bool IsTransient(LamellaException fault) => fault.Code is ErrorCodes.Unreachable or ErrorCodes.ClockWrong
        or ErrorCodes.TlsIntercepted or ErrorCodes.ProxyRefused or ErrorCodes.Http2Missing;

    /// <summary>Describes a failed call: the coordinator's own message, or the network's fault.</summary>
    public LamellaException Translate(RpcException fault)
    {
        // The remedy of another release may not fit this one.
        if (WireFaults.FromWire(fault) is { } told)
            return told.Code == ErrorCodes.VersionRefused ? new LamellaException(told.Code, told.Fault, ProgramVersion.Remedy) : told;
        if (behind is { } difference)
            return ClockDifference.Describe(-difference, isLeast: true);
        if (rejection is not null)
            return rejection;
        if (Inner(fault).OfType<HttpRequestException>()
            .FirstOrDefault(e => e.HttpRequestError == HttpRequestError.ProxyTunnelError) is { } tunnel)
            return OfTheProxy(tunnel, fault);
        if (HandshakeFaults.Find(address, fault.Status.DebugException) is { } refused)
            return refused;

        return new LamellaException(ErrorCodes.Unreachable, $"The coordinator at {address} is unreachable: {Cause(fault).TrimEnd('.')}.",
            "Ask its administrator whether it is running, and check the firewall and the proxy. A running site keeps trying. If the "
                + "coordinator has a new address, see docs/guides/administrator/moves.md.", fault);
    }

    public void Dispose()
    {
        Http.Dispose();
        Channel.Dispose();
    }

    private static async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            socket.ProbeWhenSilent();
            await socket.ConnectAsync(context.DnsEndPoint, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static string Cause(RpcException fault)
    {
        // A connection that ends just as a request is written is reported as a disposed stream.
        var cause = Inner(fault).Last();
        return cause is ObjectDisposedException ? "the connection was closed" : cause.Message;
    }

    private static IEnumerable<Exception> Inner(RpcException fault)
    {
        for (var e = fault.Status.DebugException ?? fault; e is not null; e = e.InnerException)
            yield return e;
    }

    private LamellaException OfTheProxy(HttpRequestException tunnel, RpcException fault) =>
        tunnel.StatusCode == HttpStatusCode.ProxyAuthenticationRequired
        ? new LamellaException(
            ErrorCodes.ProxyRefused,
            $"The proxy rejected the user name and password for {address} (HTTP 407).",
            "Correct 'proxy' in the site's site.json: http://user:password@host:port.",
            fault)
        : new LamellaException(
            ErrorCodes.ProxyRefused,
            $"The proxy refused the connection to {address}{(tunnel.StatusCode is { } status ? $" (HTTP {(int)status})" : "")}.",
            $"Allow CONNECT to {address} in the proxy, or correct 'proxy' in the site's site.json.",
            fault);

    /// <summary>Checks that the certificate is the coordinator's and for the requested name.</summary>
    private bool Accept(X509Certificate2? presented, SslPolicyErrors errors)
    {
        var isNamed = presented is not null && !errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch);
        var isOwn = presented is not null && isCoordinator(presented);
        var accepted = isNamed && isOwn;
        rejection = accepted ? null
            : !isOwn ? HandshakeFaults.Intercepted(address, presented?.Issuer ?? "nobody")
            : authority is not null ? HandshakeFaults.Renamed(address, HandshakeFaults.HostOf(presented!))
            : new LamellaException(ErrorCodes.JoinRefused, $"The join code is for the coordinator's earlier address, {address}.",
                "Ask the coordinator's administrator for a new join code.");
        behind = accepted || !isNamed ? null : BehindOf(presented!);
        return accepted;
    }

    /// <summary>
    /// Gets how far this machine's clock is behind the issue of the coordinator's certificate, which is new at every start; null when it is
    /// not behind, or the certificate is another server's.
    /// </summary>
    private TimeSpan? BehindOf(X509Certificate2 presented)
    {
        var issued = presented.NotBefore.ToUniversalTime() + CertificateAuthority.ClockSlack;
        var now = TimeProvider.System.GetUtcNow().UtcDateTime;
        return authority is not null && now < presented.NotBefore.ToUniversalTime()
            && AuthorityChain.IsValid(authority, presented, AuthorityChain.ServerUse, atAnyTime: true)
            ? issued - now
            : null;
    }
}
