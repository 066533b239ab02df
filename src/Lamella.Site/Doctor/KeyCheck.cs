namespace Lamella.Site;

/// <summary>Checks that the site's key and certificate exist, are valid, and that only their owner can read the key.</summary>
/// <param name="identity">Folder with key and certificates.</param>
internal sealed class KeyCheck(string identity, TimeProvider time) : IDoctorCheck
{
    /// <summary>How long before its expiry a certificate that was not renewed is a problem.</summary>
    private static readonly TimeSpan MinLeft = TimeSpan.FromDays(7);

    public string Name => "key";

    public string? Prerequisite => null;

    public Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        if (!SiteIdentity.Exists(identity))
            return Task.FromResult(
                new HealthFinding(Name, HealthVerdict.NotTried, "No key yet: the site has not joined a federation."));
        using var opened = SiteIdentity.Open(identity);
        return Task.FromResult(Judge(opened, time.GetUtcNow()));
    }

    /// <summary>Judges an opened identity, whose key only its owner can read.</summary>
    internal static HealthFinding Judge(SiteIdentity identity, DateTimeOffset now)
    {
        var end = identity.Certificate.NotAfter.ToUniversalTime();
        return end <= now ? new("key", HealthVerdict.Fail, $"The certificate of {identity.Site} expired on {end:yyyy-MM-dd}.",
                SiteIdentity.JoinAgain)
            : end - now < MinLeft ? new("key", HealthVerdict.Warn, $"The certificate is valid until {end:yyyy-MM-dd}, and not renewed yet.",
                "The site renews it when it is connected. Check the connection: ./lamella site doctor FOLDER")
            : new("key", HealthVerdict.Pass,
                $"The certificate is valid until {end:yyyy-MM-dd} and renews itself; only its owner can read the key.");
    }
}
