using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace Lamella.Web;

/// <summary>Says where a console or the viewer listens, and under which address people reach it.</summary>
/// <param name="Url">The address in a browser.</param>
/// <param name="Certificates">The server's certificate with its key, then those of its chain; null for plain HTTP on loopback.</param>
internal sealed record WebAddress(IPEndPoint Listen, Uri Url, X509Certificate2Collection? Certificates = null)
{
    /// <summary>Gets whether only this machine reaches it, also not through a proxy.</summary>
    public bool IsPrivate => IPAddress.IsLoopback(Listen.Address) && Url.IsLoopback;

    /// <summary>Gets the reverse proxies that may report a client's address.</summary>
    internal ImmutableArray<IPNetwork> Proxies { get; init; } = [];

    /// <summary>Reads what an administrator has typed.</summary>
    /// <param name="address">The address in a browser; null: the one that is listened on.</param>
    /// <param name="certificate">The PEM file of the certificate and its chain; null for none.</param>
    /// <param name="key">The PEM file of its key; null: it is in the certificate's file.</param>
    /// <exception cref="LamellaException">A value is invalid, or passwords would cross a network without encryption.</exception>
    public static WebAddress Parse(string listen, string? address = null, string? certificate = null, string? key = null)
    {
        if (!IPEndPoint.TryParse(listen, out var point) || point.Port == 0)
            throw Wrong($"Invalid --listen: '{listen}'.", "Write an IP address and a port, for example 127.0.0.1:7480.");
        if (!IPAddress.IsLoopback(point.Address) && (certificate is null || address is null))
            throw Wrong($"Other machines can reach {listen}, so it needs a certificate and the name in it.",
                "Add: --certificate CERTIFICATE.pem --key KEY.pem --address https://NAME:PORT");
        if (!Uri.TryCreate(address ?? $"{(certificate is null ? "http" : "https")}://{point}", UriKind.Absolute, out var url)
            || url.PathAndQuery != "/" || !(url.Scheme == "https" || (url.Scheme == "http" && url.IsLoopback && certificate is null)))
            throw Wrong($"Invalid --address: '{address}'.", "Write https://NAME or https://NAME:PORT, without a path.");
        return new WebAddress(point, url, certificate is null ? null : ReadCertificates(certificate, key));
    }

    /// <summary>Gets whether a request names this server. A page of another name could otherwise reach it through the browser.</summary>
    internal bool IsNamedBy(HostString host) => host.Host.Equals(Url.Host, StringComparison.OrdinalIgnoreCase)
        || (IPAddress.IsLoopback(Listen.Address) && host.Host is "localhost" or "127.0.0.1" or "[::1]");

    private static X509Certificate2Collection ReadCertificates(string certificate, string? key)
    {
        try
        {
            var all = new X509Certificate2Collection();
            all.ImportFromPemFile(certificate);
            all[0] = TlsCertificate.Prepare(X509Certificate2.CreateFromPemFile(certificate, key));
            return all;
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException or IOException or UnauthorizedAccessException)
        {
            throw Wrong($"Reading the certificate '{certificate}' with its key failed: {e.Message}",
                "Name PEM files that this account can read, with --certificate and --key.");
        }
    }

    private static LamellaException Wrong(string fault, string remedy) => new(ErrorCodes.UsageWrong, fault, remedy);
}
