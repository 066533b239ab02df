namespace Lamella.Bundles;

/// <param name="Output">Full path of the archive.</param>
/// <param name="KeyFile">The signing key; null to create a new one next to the archive.</param>
internal sealed record BundleRequest(BundleRole Role, string Output, string? KeyFile)
{
    /// <summary>Gets the path of the public key, next to the archive.</summary>
    public string PublicKeyFile => Output + ".pub.pem";

    /// <summary>Gets the path of the whole archive's signature, which is checked before anything is unpacked.</summary>
    public string SignatureFile => Output + ".sig";

    /// <summary>Gets the path of a new key, next to the archive.</summary>
    public string FreshKeyFile => Output + ".key.pem";
}
