namespace Lamella.Coordinator;

/// <summary>Checks which sites are outdated, and which have stopped.</summary>
internal sealed class VersionHealth(KnownPrograms programs, StoppedSites stopped, FormatGuard guard, ProtocolVersion own)
{
    /// <param name="refused">The sites that could not join, because their program is too old.</param>
    public IEnumerable<HealthFinding> Check(FederationState state, IReadOnlyList<SiteId> refused) =>
    [
        CheckCopies(),
        refused.Count == 0 ? CheckPrograms(state) : new("versions", HealthVerdict.Warn,
            $"Refused when joining, because the program is too old for this ledger: {string.Join(", ", refused)}.",
            $"{guard.UpgradeRemedy} Then it joins again.", ErrorCodes.VersionRefused),
    ];

    private HealthFinding CheckCopies() => stopped.List() is { Count: > 0 } sites
        ? new("copies", HealthVerdict.Warn,
            $"Stopped accepting the ledger: {string.Join(", ", sites.Select(s => $"{s.Site} (after entry {s.Index})"))}.",
            $"A program that is older than {own.Program} needs an upgrade. Ask these hospitals to run: ./lamella site status FOLDER",
            ErrorCodes.SiteStopped)
        : new("copies", HealthVerdict.Pass, "No connected site has stopped.");

    private HealthFinding CheckPrograms(FederationState state)
    {
        var outdated = state.Sites.Values.Where(s => !s.IsRemoved).Select(s => (s.Site, Program: programs.Of(s.PublicKey)))
            .Where(s => s.Program.Format < own.LedgerFormat).Select(s => $"{s.Site} ({s.Program.Describe()})").ToList();
        return outdated.Count == 0
            ? new("versions", HealthVerdict.Pass, $"All sites read ledger format {own.LedgerFormat}.")
            : new("versions", HealthVerdict.Warn,
                $"Outdated: {string.Join(", ", outdated)}. Studies that they cannot read are held back.", guard.UpgradeRemedy,
                ErrorCodes.SiteOutdated);
    }
}
