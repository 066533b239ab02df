using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Logging;

namespace Lamella.Coordinator;

/// <summary>
/// Enrols and identifies sites. The ledger says which sites are admitted; a certificate only proves that the caller has the site's key.
/// </summary>
/// <param name="invitations">The join codes.</param>
internal sealed class EnrolmentHandler(
    CoordinatorSettings settings, CoordinatorKeys keys, Invitations invitations, CoordinatorHost host, TimeProvider time,
    ILogger<EnrolmentHandler> log) : IEnrolmentHandler
{
    private readonly ConcurrentDictionary<SiteId, DateTimeOffset> expiries = [];
    private readonly ConcurrentDictionary<string, bool> issued = new(StringComparer.Ordinal);

    /// <summary>
    /// Gets the earliest expiry among the certificates of valid sites that have connected since the start; null when no site has.
    /// </summary>
    public DateTimeOffset? FirstExpiry =>
        expiries.Where(e => host.State.Sites.GetValueOrDefault(e.Key) is { IsRemoved: false }).Select(e => (DateTimeOffset?)e.Value).Min();

    public string Federation => settings.Federation;

    public string LedgerKey { get; } = keys.CreateSigner().PublicKey;

    public X509Certificate2 Authority { get; } = keys.Authority.Certificate;

    /// <summary>Lists the sites that have joined and wait for admission, in site-id order, each with its key.</summary>
    public IReadOnlyList<(SiteId Site, string PublicKey)> Waiting() => [.. invitations.Used().Where(i => !IsInForce(i.Site, i.PublicKey))];

    /// <summary>Gets the six words of a site's key in this federation.</summary>
    public string WordsOf(string publicKey) => SixWords.Of(Convert.FromBase64String(publicKey), Authority.RawData);

    /// <summary>Creates a join code for a site; an older one becomes invalid.</summary>
    /// <returns>The code, and for how many hours it is valid.</returns>
    public (JoinCode Code, double Hours) CreateCode(SiteId site)
    {
        var code = JoinCode.Create(settings.PublicAddress, site, keys.PortKeySha256);
        invitations.Add(site, code.Secret, TimeSpan.FromHours(settings.JoinCodeHours));
        return (code, settings.JoinCodeHours);
    }

    /// <summary>Deletes a site's join code, so that whoever has joined with it is rejected; returns whether there was one.</summary>
    public bool DeleteCode(SiteId site) => invitations.Drop(site);

    /// <summary>Lists the sites whose join code is valid and has not been used, in site-id order.</summary>
    public IReadOnlyList<string> Invited() => invitations.Open();

    /// <summary>Admits a site that waits, and adds it to the ledger.</summary>
    /// <param name="words">The six words that the site's people read out.</param>
    /// <exception cref="LamellaException">The site is not waiting for admission, or the words are wrong.</exception>
    public async Task<bool> AdmitAsync(SiteId site, string words)
    {
        if (Waiting().Where(w => w.Site == site).Select(w => w.PublicKey).FirstOrDefault() is not { } key)
            throw new LamellaException(ErrorCodes.RequestRefused,
                host.State.Sites.GetValueOrDefault(site) is { IsRemoved: false }
                    ? $"Site '{site}' is admitted already, and no other machine is waiting for admission under its name."
                    : $"Site '{site}' is not waiting for admission.",
                new NextStep("List the sites", "coordinator status"));
        var (typed, known) = (words.Split([' ', ',', ';', '\t', '\n'], StringSplitOptions.RemoveEmptyEntries), WordsOf(key).Split(' '));
        if (typed.Length != known.Length)
            throw new LamellaException(ErrorCodes.UsageWrong, $"There are {typed.Length} words instead of {known.Length}.",
                "Try again, and type all words that the hospital reads out.");
        if (!typed.SequenceEqual(known, StringComparer.OrdinalIgnoreCase))
        {
            var replace = host.State.Sites.GetValueOrDefault(site) is { IsRemoved: false } ? " --replace" : "";
            throw new LamellaException(
                ErrorCodes.NotAdmitted, $"The six words do not match the site that joined as {site}.",
                new NextStep("Ask the hospital to read them out again. If they still differ, someone else has used the join code. "
                    + "Create a new one", "coordinator invite", $"FOLDER {site}{replace}"));
        }

        return await host.AskAsync(c =>
        {
            c.Enrol(site, key);
            return true;
        });
    }

    public Task<X509Certificate2> JoinAsync(string site, ReadOnlyMemory<byte> secret, ReadOnlyMemory<byte> request)
    {
        var key = Convert.ToBase64String(SigningRequest.KeyOf(request.Span).ExportSubjectPublicKeyInfo());
        invitations.Use(site, secret.Span, key);
        log.SiteJoined(new SiteId(site));
        return Task.FromResult(Issue(new SiteId(site), request.Span));
    }

    public Task<X509Certificate2> RenewAsync(SiteId site, ReadOnlyMemory<byte> request)
    {
        var key = Convert.ToBase64String(SigningRequest.KeyOf(request.Span).ExportSubjectPublicKeyInfo());
        return host.State.Sites[site].PublicKey == key
            ? Task.FromResult(Issue(site, request.Span))
            : throw new LamellaException(ErrorCodes.CallerRefused, "The renewal request contains another key.",
                "To change the key, join again with a new code: ./lamella site rejoin FOLDER");
    }

    public SiteId Identify(X509Certificate2 certificate)
    {
        if (!IsIssued(certificate))
            throw Refused("its certificate belongs to another federation");
        var now = time.GetUtcNow();
        if (now > certificate.NotAfter.ToUniversalTime())
            throw Refused("its certificate has expired");
        var key = Convert.ToBase64String(certificate.PublicKey.ExportSubjectPublicKeyInfo());
        var site = SiteIn(certificate) ?? throw Refused("it has not joined this federation");
        if (IsInForce(site, key))
        {
            expiries[site] = certificate.NotAfter.ToUniversalTime();
            return site;
        }

        if (Waiting().Contains((site, key)))
        {
            throw new LamellaException(
                ErrorCodes.NotAdmitted, $"Site {site} is waiting for admission.",
                $"Read these six words to the coordinator's administrator by telephone: {WordsOf(key)}. The administrator then runs: "
                    + $"./lamella coordinator admit FOLDER {site}");
        }

        if (host.State.Sites.GetValueOrDefault(site) is { IsRemoved: false, KeyReplacedAt: { } since })
        {
            throw new LamellaException(
                ErrorCodes.CallerRefused, $"{SiteState.DescribeReplacement(site, since)} The coordinator refuses this one.",
                "If nobody at this hospital moved the site, call the coordinator's administrator now. To return to this machine, get a "
                    + $"new join code (./lamella coordinator invite FOLDER {site} --replace), then run: ./lamella site rejoin FOLDER");
        }

        throw Refused(host.State.Sites.GetValueOrDefault(site)?.RemovalReason is { } reason ? $"it was revoked: {reason}"
            : "its key is not enrolled");
    }

    /// <summary>Gets the site that a valid certificate belongs to; null for none.</summary>
    public SiteId? Find(X509Certificate2 certificate)
    {
        try
        {
            return Identify(certificate);
        }
        catch (LamellaException)
        {
            return null;
        }
    }

    public SiteId? FindSiteName(X509Certificate2 certificate) =>
        IsIssued(certificate) && SiteIn(certificate) is { } site && host.State.Sites.ContainsKey(site) ? site : null;

    private static LamellaException Refused(string why) =>
        new(ErrorCodes.CallerRefused, $"The coordinator refuses this site: {why}.", SiteIdentity.JoinAgain);

    private X509Certificate2 Issue(SiteId site, ReadOnlySpan<byte> request) =>
        keys.Authority.IssueSite(request, site, time.GetUtcNow(), TimeSpan.FromDays(settings.CertificateDays));

    /// <summary>Gets whether the ledger has this key for the site, and the site is not revoked.</summary>
    private bool IsInForce(SiteId site, string publicKey) =>
        host.State.Sites.GetValueOrDefault(site) is { IsRemoved: false } standing && standing.PublicKey == publicKey;

    private static SiteId? SiteIn(X509Certificate2 certificate)
    {
        var name = certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false);
        return SiteId.IsValid(name) ? new SiteId(name) : null;
    }

    /// <summary>
    /// Gets whether this federation issued a certificate. Only such certificates are cached, because strangers can present any number of
    /// others.
    /// </summary>
    private bool IsIssued(X509Certificate2 certificate)
    {
        if (issued.ContainsKey(certificate.Thumbprint))
            return true;
        if (!IsOurs(certificate))
            return false;
        issued.TryAdd(certificate.Thumbprint, true);
        return true;
    }

    /// <summary>Checks the issuer and the purpose; the validity period is checked at every call.</summary>
    private bool IsOurs(X509Certificate2 certificate) =>
        AuthorityChain.IsValid(Authority, certificate, AuthorityChain.ClientUse, atAnyTime: true);
}
