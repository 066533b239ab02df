namespace Lamella.Site;

/// <summary>Checks the health of a running site.</summary>
internal static class SiteHealth
{
    /// <summary>Lists the results, the most important ones first.</summary>
    public static IReadOnlyList<HealthFinding> Of(SiteComponents site, SiteHost host, SiteAgent agent, TimeSpan? clockAhead) =>
    [
        new("running", HealthVerdict.Pass, $"{site.Identity.Site} is running."),
        WithFolder(Connection(site, host), site.Folder),
        agent.StopReason is { } stopped ? HealthFinding.Of("ledger", stopped)
            : new("ledger", HealthVerdict.Pass, $"The site's copy is valid up to entry {agent.Head.Index + 1}."),
        new("version", HealthVerdict.Pass, $"This site runs Lamella {ProgramVersion.Current.Text}."),
        Records(site, agent.View),
        Work(agent, site.Worker),
        agent.LastBlockedUpdate is { } held ? HealthFinding.Of("approval", held)
            : new("approval", HealthVerdict.Pass, "No update is blocked."),
        agent.LastRejection is { } rejected ? Warn("statements", rejected)
            : new("statements", HealthVerdict.Pass, "No statement was rejected."),
        .. SiteFaults.Kinds.Select(host.Faults.Judge),
        site.Worker.JudgeSandbox(),
        JobsCheck.Judge(site.Folder),
        SettingsCheck.Judge(site.Folder.Settings, HealthVerdict.Warn),
        Policy(site.Policies),
        clockAhead is { } ahead ? ClockCheck.Judge(ahead) : new("clock", HealthVerdict.Pass, "Not compared yet."),
        DiskCheck.Judge(DiskCheck.GetFreeSiteBytes(site.Folder.FullName),
            KnownStudies.GetApproved(agent.View, site.Identity.Site, site.Time.GetUtcNow())
                .Sum(s => DiskCheck.GetNeededBytes(site.Folder, s))),
        WithFolder(KeyCheck.Judge(site.Identity, site.Time.GetUtcNow()), site.Folder),
        WaitingHealth.Judge(agent.View, site.Identity.Site, site.Time.GetUtcNow()),
        new("runs", HealthVerdict.Pass, Runs(agent, site.Identity.Site)),
    ];

    private static HealthFinding Connection(SiteComponents site, SiteHost host) =>
        host is { IsConnected: true, HasDuplicate: true } ? Warn("connected",
            OpenStreams.Describe($"Another machine tries to connect as {site.Identity.Site}. The coordinator keeps this one."))
        : host.IsConnected ? new("connected", HealthVerdict.Pass, $"Connected to {site.Identity.Address}.")
        : host.Disconnection is { } why ? HealthFinding.Of("connected", why)
        : new("connected", HealthVerdict.Warn, $"Connecting to {site.Identity.Address}.");

    private static HealthFinding Records(SiteComponents site, FederationState view)
    {
        try
        {
            return new LostRecords(site.Folder, site.Identity.Site).FindWarning(view) is { } lost ? Warn("records", lost)
                : !view.Sites.ContainsKey(site.Identity.Site) ? new("records", HealthVerdict.NotTried, "The ledger has not arrived yet.")
                : new("records", HealthVerdict.Pass, "No withdrawal of consent is in doubt.");
        }
        catch (LamellaException fault)
        {
            return Warn("records", fault);
        }
    }

    private static HealthFinding Warn(string check, LamellaException fault) =>
        HealthFinding.Of(check, fault) with { Verdict = HealthVerdict.Warn };

    private static HealthFinding WithFolder(HealthFinding finding, SiteFolder folder) =>
        finding with { Remedy = CommandFolder.Fill(finding.Remedy, "site", folder.FullName) };

    private static HealthFinding Work(SiteAgent agent, SiteWorker worker) => agent.IsPaused
        ? new HealthFinding("work", HealthVerdict.Warn, "New work is paused.").With(new NextStep("Resume", "site resume"))
        : new HealthFinding("work", HealthVerdict.Pass, SiteStatus.WorkOf(agent, worker) ?? "Ready.");

    /// <summary>Without a valid policy no work starts.</summary>
    private static HealthFinding Policy(SitePolicies policies)
    {
        try
        {
            return PolicyCheck.Judge(policies.Read());
        }
        catch (LamellaException fault)
        {
            return HealthFinding.Of("policy", fault);
        }
    }

    /// <summary>Lists the open runs of the site's studies.</summary>
    private static string Runs(SiteAgent agent, SiteId site)
    {
        var open = agent.View.OpenRuns.Where(run => agent.View.StudyOf(run).Protocol.Sites.Any(s => s.Id == site))
            .Select(agent.View.RunOf).Select(run => $"{agent.View.StudyOf(run.Run).Protocol.Study} ({Readable.Run(run.Run)}): "
                + run switch { { Phase: RunPhase.Queued } => "queued", { Round: <= 0 } => "preparing", _ => $"round {run.Round}" }
                + (run.WaitingReason.Length > 0 ? $", waiting for {run.WaitingReason}" : "")).ToList();
        return open.Count == 0 ? "No run is open." : string.Join("; ", open);
    }
}
