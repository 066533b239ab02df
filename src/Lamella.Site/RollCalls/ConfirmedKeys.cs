namespace Lamella.Site;

/// <summary>Stores the signing keys of the last roll call. Each question reads the file, so a confirmation counts at once.</summary>
internal sealed class ConfirmedKeys(SiteFolder folder)
{
    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        WriteIndented = true,
        NewLine = "\n",
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Gets whether the last roll call confirmed this key for this site, which may be revoked by now.</summary>
    /// <param name="publicKey">The site's signing key, as in the ledger.</param>
    /// <exception cref="LamellaException">The file is damaged, or has a newer format.</exception>
    public bool IsConfirmed(SiteId site, string publicKey) => Read()?.GetStatus(site, publicKey) == KeyStatus.Confirmed;

    /// <summary>Gets whether the last roll call confirmed the key that the ledger has for a site.</summary>
    internal bool IsConfirmed(FederationState view, SiteId site) =>
        view.Sites.TryGetValue(site, out var known) && IsConfirmed(site, known.PublicKey);

    /// <summary>Reads the last confirmation; null before the first.</summary>
    internal KeyConfirmation? Read() => JsonFile.Read<KeyConfirmation>(folder.RollCall, Json,
        "Restore the file from a backup. Or delete it, and repeat the roll call: ./lamella site roll-call FOLDER");

    /// <summary>Replaces the last confirmation durably, so that a member's earlier key is no longer confirmed.</summary>
    internal void Replace(KeyConfirmation confirmation) => JsonFile.Replace(folder.RollCall, confirmation, Json);
}
