namespace Lamella.Coordinator;

/// <summary>
/// Checks the health of a running coordinator. Problems that stop its work are failures; a missing hospital is a warning.
/// </summary>
/// <param name="enrolment">Provides the authority.</param>
internal sealed class CoordinatorHealth(CoordinatorHost host, SitePort port, SiteConnections connections, CoordinatorFolder folder,
    EnrolmentHandler enrolment, StoppedSites stopped, Mailer mail, TimeProvider time)
{
    /// <summary>How long the coordinator's thread may take to answer.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>How long before its expiry the authority's certificate is a problem: every site must join again under a new one.</summary>
    private static readonly TimeSpan AuthorityLeft = TimeSpan.FromDays(180);

    private readonly Lock probing = new();

    /// <summary>Lists the results, the most important ones first.</summary>
    public async Task<IReadOnlyList<HealthFinding>> CheckAsync() =>
    [
        new("running", HealthVerdict.Pass, "The coordinator is running."),
        port.IsListening ? new("listening", HealthVerdict.Pass, "Sites can connect.")
            : new("listening", HealthVerdict.Fail, "Sites cannot connect: the coordinator is starting or stopping."),
        .. await CheckCoordinatorAsync(),
        CheckDisk(),
        CheckMachines(),
        CheckSites(),
        CheckCopies(),
        CheckVersions(),
        CheckAuthority(),
        mail.Health,
    ];

    /// <summary>Checks that the coordinator's thread answers, and that the ledger is readable.</summary>
    private async Task<HealthFinding[]> CheckCoordinatorAsync()
    {
        try
        {
            // The first entry always exists; reading it tests the store.
            _ = await host.ReadLedgerAsync(0, 1).WaitAsync(Patience, time);
            return await host.AskAsync(c => new[]
            {
                new HealthFinding("ledger", HealthVerdict.Pass, $"The ledger is readable; it has {c.State.Head.Index + 1} entries."),
                c.Paused is { } why ? HealthFinding.Of("paused", why) : new("paused", HealthVerdict.Pass, "The coordinator is working."),
                CheckRuns(c),
            }).WaitAsync(Patience, time);
        }
        catch (LamellaException fault)
        {
            return [HealthFinding.Of("ledger", fault)];
        }
        catch (Exception e) when (e is TimeoutException or OperationCanceledException)
        {
            return [new("ledger", HealthVerdict.Fail, $"The coordinator's thread does not answer within {Patience.TotalSeconds:0} s.",
                "If this lasts, restart the coordinator.")];
        }
    }

    private HealthFinding CheckRuns(FederationCoordinator coordinator)
    {
        var problems = new List<string>();
        foreach (var run in coordinator.State.OpenRuns.Select(coordinator.State.RunOf))
        {
            var awaited = AwaitedSites.Of(run).Where(site => run.Phase == RunPhase.Waiting || connections.IsMissing(site)).ToList();
            var why = coordinator.StuckRuns.TryGetValue(run.Run, out var stuck) ? $"is stuck: {stuck.Code} {stuck.Fault}"
                : Reapprovals.DescribeWait(coordinator.State, run, time.GetUtcNow().ToUnixTimeMilliseconds())
                    ?? (awaited.Count > 0 ? $"waits for {string.Join(", ", awaited)}" : "");
            if (why.Length > 0)
                problems.Add(EventDescriber.Plain(
                    $"{coordinator.State.StudyOf(run.Run).Protocol.Study} ({Readable.Run(run.Run)}) {why}"));
        }

        return problems.Count == 0
            ? new("runs", HealthVerdict.Pass, $"{coordinator.State.OpenRuns.Length} open, no run is blocked.")
            : new HealthFinding("runs", HealthVerdict.Warn, string.Join("; ", problems) + ".")
                .With(new NextStep("Call these hospitals. Details", "coordinator status") { OnPage = "The overview has their contacts." });
    }

    private HealthFinding CheckMachines() => connections.Duplicates.ToList() is [var first, ..] all
        ? new("machines", HealthVerdict.Warn, string.Join(' ', all.Select(d => d.Fault)), $"Call the hospital. {first.Remedy}", first.Code)
        : new("machines", HealthVerdict.Pass, "Each site connects from one machine.");

    private HealthFinding CheckSites()
    {
        var enrolled = host.State.Sites.Values.Where(s => !s.IsRemoved).Select(s => s.Site).ToList();
        var missing = enrolled.Where(connections.IsMissing).ToList();
        return missing.Count == 0
            ? new("sites", HealthVerdict.Pass, $"{connections.Connected.Count} of {enrolled.Count} are connected.")
            : new("sites", HealthVerdict.Warn, $"Not connected: {string.Join(", ", missing)}.",
                "Call these hospitals and ask them to run: ./lamella site health FOLDER");
    }

    private HealthFinding CheckCopies() => stopped.List() is { Count: > 0 } sites
        ? new("copies", HealthVerdict.Warn,
            $"Stopped accepting the ledger: {string.Join(", ", sites.Select(s => $"{s.Site} (after entry {s.Index})"))}.",
            "Ask these hospitals to run: ./lamella site status FOLDER", ErrorCodes.SiteStopped)
        : new("copies", HealthVerdict.Pass, "No connected site has stopped.");

    private HealthFinding CheckVersions()
    {
        var enrolled = host.State.Sites.Values.Where(s => !s.IsRemoved).Select(s => s.Site);
        bool HasOtherRelease(SiteId site) =>
            connections.GetRefusal(site)?.StartsWith(ErrorCodes.VersionRefused, StringComparison.Ordinal) is true;

        var refused = enrolled.Where(HasOtherRelease).ToList();
        return refused.Count == 0
            ? new("versions", HealthVerdict.Pass, "No site was refused for its release.")
            : new("versions", HealthVerdict.Warn, $"Refused, because they run another release: {string.Join(", ", refused)}.",
                ProgramVersion.Remedy, ErrorCodes.VersionRefused);
    }

    /// <summary>Checks that the disk is writable and has space for an update of each site.</summary>
    private HealthFinding CheckDisk()
    {
        const string Remedy = "Free space on the disk of the coordinator's folder, or move the folder to a larger disk.";
        try
        {
            lock (probing)
            {
                DurableFile.Replace(folder.Probe, file => file.Write(new byte[4096]));
                File.Delete(folder.Probe);
            }

            var (free, needed) = (new DriveInfo(folder.Root).AvailableFreeSpace, BytesOfRounds());
            var words = $"{free / 1e6:N0} MB are free; the open runs need up to {needed / 1e6:N0} MB.";
            return free < needed ? new("disk", HealthVerdict.Warn, words, Remedy, ErrorCodes.DiskFull)
                : new("disk", HealthVerdict.Pass, words);
        }
        catch (LamellaException fault)
        {
            return HealthFinding.Of("disk", fault);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return new("disk", HealthVerdict.Fail, $"The coordinator's folder cannot be written: {e.Message}", Remedy, ErrorCodes.DiskFull);
        }
    }

    private long BytesOfRounds()
    {
        var state = host.State;
        return state.OpenRuns.Sum(
            run => state.StudyOf(run).TrainingSites.Length * UpdateLayout.GetMaxUpdateBytes(state.StudyOf(run).Protocol, run.Strategy));
    }

    private HealthFinding CheckAuthority()
    {
        var end = enrolment.Authority.NotAfter.ToUniversalTime();
        var left = end - time.GetUtcNow();
        return left > AuthorityLeft
            ? new("authority", HealthVerdict.Pass, $"The authority's certificate is valid until {end:yyyy-MM-dd}.")
            : new("authority", left > TimeSpan.Zero ? HealthVerdict.Warn : HealthVerdict.Fail, "The authority's certificate is valid "
                + $"until {end:yyyy-MM-dd}.", "Set up a new coordinator before that day, and let every site join it.");
    }
}
