namespace Lamella.Site;

/// <summary>
/// Returns a site whose name another machine has joined under. It gets a new key, because the ledger marks the old one as replaced.
/// Cohorts, policy, ledger and egress log stay. Studies must be approved again, as after every change of the key.
/// </summary>
internal static class SiteReplacement
{
    /// <summary>Joins again in the site's folder.</summary>
    /// <param name="folder">The folder of the stopped site.</param>
    /// <returns>Six words that identify the new key.</returns>
    /// <exception cref="LamellaException">The site is running, the code is invalid, or the key is the replaced one.</exception>
    public static async Task<string> RunAsync(SiteFolder folder, JoinCode code, TimeProvider time, CancellationToken cancellation)
    {
        using var held = SiteLock.Acquire(folder);
        var successor = SiteIdentity.SuccessorOf(folder.Identity);
        using (var key = SiteKeyFile.OpenOrMake(successor))
        {
            if (SiteIdentity.KeysOf(folder.Identity).Contains(Convert.ToBase64String(key.ExportSubjectPublicKeyInfo())))
            {
                throw new LamellaException(
                    ErrorCodes.IdentityUnusable, $"The credential '{SiteKeyFile.Credential}' still contains the replaced key.",
                    "Create a new key first: see \"The key as a systemd credential\" in docs/guides/administrator/install-hospital.md.");
            }
        }

        using var log = new EgressLog(folder.EgressLog, time);
        using var identity = await EgressGate.JoinAsync(code, successor, log, SiteSettings.Read(folder.Settings).ToProxy(), cancellation);

        // Sign waiting statements again with the new key.
        var outbox = new FileOutbox(folder.Outbox);
        var signer = EcdsaP256.SignerOf(identity.Key);
        outbox.Save([.. outbox.Load().Select(s => SignedStatement.Sign(s.Statement, signer))]);
        SiteIdentity.Replace(folder.Identity);
        return identity.Words;
    }
}
