using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Lamella.Fetcher;

/// <summary>Sends requests to a DICOMweb service, with the certificate authority, proxy and credentials that the policy names.</summary>
internal sealed class ArchiveConnection(SlideArchive archive, TimeProvider time) : IDisposable
{
    private const int MaxRedirects = 5;

    private readonly HttpClient http = new(CreateHandler(archive)) { Timeout = MaxSilence };

    /// <summary>Gets how long the archive may send nothing.</summary>
    public static TimeSpan MaxSilence { get; } = TimeSpan.FromMinutes(10);

    /// <summary>Gets whether a status is one with which archives answer a kind of request that they do not offer.</summary>
    public static bool IsUnsupported(HttpStatusCode status) => (int)status is 400 or 403 or 404 or 405 or 406 or 415 or 501;

    /// <summary>Gets a reply whose body is not read yet. Errors that concern only this resource are left to the caller.</summary>
    public async Task<HttpResponseMessage> GetAsync(string resource, string accept, CancellationToken cancellation)
    {
        var home = new Uri($"{archive.Address}/{resource}");
        var address = home;
        for (var redirects = 0; redirects <= MaxRedirects; redirects++)
        {
            var isHome = (address.Scheme, address.Authority) == (home.Scheme, home.Authority);
            var reply = await SendAsync(address, accept, isHome ? ReadCredentials() : null, cancellation);
            if ((int)reply.StatusCode is not ((>= 300 and < 400) or 202 or 401 or 408 or 429 or 500 or > 501))
                return reply;
            using (reply)
            {
                if ((int)reply.StatusCode / 100 != 3 || reply.Headers.Location is not { } next)
                    throw Describe(reply);
                address = new Uri(address, next);
            }

            if (address.Scheme != Uri.UriSchemeHttps && address.Scheme != home.Scheme)
                break;
        }

        throw new FetchException(FetchFailureKind.Archive,
            $"The archive '{archive.Name}' redirects endlessly, or to an unencrypted address.", "Write its final address into the policy.");
    }

    public void Dispose() => http.Dispose();

    private static SocketsHttpHandler CreateHandler(SlideArchive archive) => new()
    {
        AllowAutoRedirect = false,
        UseCookies = false,
        ConnectTimeout = TimeSpan.FromSeconds(30),

        // The machine's proxy leads out of the hospital, and must not get identifiers by accident.
        UseProxy = archive.Proxy is not null,
        Proxy = archive.Proxy is null ? null : new WebProxy(archive.Proxy),
        SslOptions = { CertificateChainPolicy = archive.AuthorityFile is { } file ? ReadAuthority(file) : null },
    };

    private static X509ChainPolicy ReadAuthority(string file)
    {
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        policy.CustomTrustStore.ImportFromPem(Read(file));
        return policy.CustomTrustStore.Count > 0 ? policy : throw new FetchException(FetchFailureKind.Archive,
            $"'{file}' contains no certificate in PEM format.", "Export the authority's certificate as PEM (Base-64).");
    }

    private static string Read(string file)
    {
        try
        {
            return File.ReadAllText(file).Trim();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new FetchException(FetchFailureKind.Archive, $"The file '{file}' is missing or unreadable.",
                "Check its path in the policy, and give read permission to the account that runs Lamella.");
        }
    }

    /// <summary>Reads the credentials for each request, because another program may renew a token at any time.</summary>
    private AuthenticationHeaderValue? ReadCredentials() => archive switch
    {
        { TokenFile: { } file } => Read(file) is var token && token.All(c => c is > ' ' and <= '~') ? new("Bearer", token)
            : throw new FetchException(FetchFailureKind.Archive, $"'{file}' contains more than a token.", "Write only the token there."),
        { PasswordFile: { } file } => new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(Read(file)))),
        _ => null,
    };

    private async Task<HttpResponseMessage> SendAsync(Uri address, string accept, AuthenticationHeaderValue? credentials,
        CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address) { Headers = { Authorization = credentials } };
        request.Headers.TryAddWithoutValidation("Accept", accept);
        try
        {
            return await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
        }
        catch (HttpRequestException fault) when (fault.InnerException is AuthenticationException)
        {
            throw new FetchException(FetchFailureKind.Archive, $"The archive '{archive.Name}' did not present a trusted certificate.",
                "Check that the address has the name in the certificate, and name its authority as 'authorityFile' in the policy.");
        }
        catch (Exception fault) when (fault.InnerException is TimeoutException || (fault as HttpRequestException)?.HttpRequestError
            is HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError or HttpRequestError.ProxyTunnelError)
        {
            var failure = new FetchFailure(FetchFailureKind.Archive, $"The archive at {archive.Address} is unreachable.",
                "Check the address in the policy and the firewall, then try again.");
            throw new FetchException(failure) { RetryAfter = TimeSpan.Zero };
        }
    }

    private FetchException Describe(HttpResponseMessage reply)
    {
        var failure = reply.StatusCode == HttpStatusCode.Unauthorized
            ? new FetchFailure(FetchFailureKind.Archive, $"The archive '{archive.Name}' demands valid credentials (HTTP 401).",
                (archive.TokenFile ?? archive.PasswordFile) is { } file ? $"Renew them in '{file}', then try again."
                    : "Name a 'tokenFile' or a 'passwordFile' in the policy.")
            : new FetchFailure(FetchFailureKind.Slide, $"The archive is busy or has failed (HTTP {(int)reply.StatusCode}).",
                "Try again later.");
        var after = reply.Headers.RetryAfter;
        return new(failure) { RetryAfter = after?.Delta ?? (after?.Date - (reply.Headers.Date ?? time.GetUtcNow())) ?? TimeSpan.Zero };
    }
}
