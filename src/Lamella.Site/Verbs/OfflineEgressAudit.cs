namespace Lamella.Site;

/// <summary>Compares a stopped site's egress log with a ledger.</summary>
internal static class OfflineEgressAudit
{
    /// <summary>Compares log and ledger.</summary>
    /// <param name="folder">The site's folder; the site may be stopped.</param>
    /// <param name="ledger">A ledger of the federation; null for the site's own copy.</param>
    public static EgressAuditResult Run(SiteFolder folder, string? ledger)
    {
        using var lines = EgressLog.OpenText(folder.EgressLog);

        // A site that has joined but never run has no copy yet.
        using var source = ledger is null && !File.Exists(folder.Ledger) ? null : LedgerSource.Open(ledger ?? folder.Ledger);
        return EgressAudit.Run(EgressLog.Read(lines), source ?? Enumerable.Empty<LedgerEntry>(), SiteIdentity.SiteOf(folder.Identity),
            new FileOutbox(folder.Outbox).Load(), SiteIdentity.KeysOf(folder.Identity));
    }
}
