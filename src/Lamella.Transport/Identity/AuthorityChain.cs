using System.Security.Cryptography.X509Certificates;

namespace Lamella.Transport;

/// <summary>
/// Checks that a certificate was issued by the federation's authority. Only that authority is trusted, whether it is a root or an
/// intermediate: neither its parent nor its siblings count.
/// </summary>
internal static class AuthorityChain
{
    /// <summary>Extended key usage of a server and of a client (RFC 5280, 4.2.1.12).</summary>
    public const string ServerUse = "1.3.6.1.5.5.7.3.1", ClientUse = "1.3.6.1.5.5.7.3.2";

    /// <summary>Checks a certificate.</summary>
    /// <param name="use">The required usage.</param>
    /// <param name="atAnyTime">Whether to accept an expired certificate; the caller checks the time.</param>
    public static bool IsValid(X509Certificate2 authority, X509Certificate2 presented, string use, bool atAnyTime = false)
    {
        using var chain = new X509Chain();
        var policy = chain.ChainPolicy;
        policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        policy.CustomTrustStore.Add(authority);
        policy.RevocationMode = X509RevocationMode.NoCheck;
        policy.DisableCertificateDownloads = true;
        policy.ApplicationPolicy.Add(new Oid(use));

        // The issuer of an intermediate is unknown here; the chain is complete when it reaches the authority.
        policy.VerificationFlags = X509VerificationFlags.AllowUnknownCertificateAuthority
            | (atAnyTime ? X509VerificationFlags.IgnoreNotTimeValid : X509VerificationFlags.NoFlag);
        return chain.Build(presented) && chain.ChainElements.Count > 1
            && chain.ChainElements[1].Certificate.RawData.AsSpan().SequenceEqual(authority.RawData);
    }
}
