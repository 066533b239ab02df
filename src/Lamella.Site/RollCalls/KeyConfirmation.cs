namespace Lamella.Site;

/// <summary>Records the keys that a person confirmed in a roll call.</summary>
/// <param name="By">The person's name.</param>
/// <param name="Account">The person's account on this machine.</param>
/// <param name="Keys">Each member's signing key, by the site's name.</param>
internal sealed record KeyConfirmation(string By, string Account, DateTimeOffset At, ImmutableSortedDictionary<string, string> Keys)
{
    /// <summary>Compares a site's key with the confirmed one.</summary>
    public KeyStatus GetStatus(SiteId site, string publicKey) => !Keys.TryGetValue(site.Value, out var confirmed) ? KeyStatus.NotConfirmed
        : confirmed == publicKey ? KeyStatus.Confirmed : KeyStatus.KeyChanged;
}
