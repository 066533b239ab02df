namespace Lamella.Transport;

/// <summary>The server that answered at a coordinator's address, from the TLS handshake.</summary>
/// <param name="IsHttp2">Whether HTTP/2 was agreed on (ALPN h2).</param>
/// <param name="Issuer">Issuer of its certificate.</param>
/// <param name="KeySha256">SHA-256 of its key (SubjectPublicKeyInfo), lower-case hex.</param>
/// <param name="HasName">Whether the certificate is for the requested name.</param>
/// <param name="IsOfThisMachine">
/// Whether this machine trusts the issuer. It never trusts a federation's authority, but it does trust a device that inspects TLS.
/// </param>
/// <param name="IsCoordinator">Whether the federation's authority issued it, even if expired; null while that authority is unknown.</param>
internal sealed record HandshakeResult(bool IsHttp2, string Issuer, string KeySha256, bool HasName, bool IsOfThisMachine,
    bool? IsCoordinator)
{
    /// <summary>Gets the host that its certificate is for.</summary>
    internal string Host { get; init; } = "";
}
