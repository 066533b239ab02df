namespace Lamella.Coordinator;

/// <summary>Records the progress that sites report, and suspects sites that make none.</summary>
internal sealed class SiteProgress
{
    private readonly CoordinatorLedger ledger;
    private readonly LivenessMonitor liveness;
    private readonly Dictionary<SiteId, WorkProgress> work = [];

    public SiteProgress(CoordinatorLedger ledger, TimeProvider time)
    {
        var start = time.GetTimestamp();
        (this.ledger, liveness) = (ledger, new LivenessMonitor(() => time.GetElapsedTime(start)));
    }

    /// <summary>Gets the work that each site last reported.</summary>
    public IReadOnlyDictionary<SiteId, WorkProgress> Work => work;

    /// <summary>Records that a site has made a statement.</summary>
    public void RecordContact(SiteId site)
    {
        liveness.RecordContact(site);
        EndSuspicion(site);
    }

    /// <summary>Records a site's work.</summary>
    public void Record(SiteId site, WorkProgress reported)
    {
        // Progress prevents the suspicion that a site hangs, so the number of steps is limited.
        if (reported.Step < 0 || reported.Step > reported.Steps || reported.Steps > GetMaxSteps(site, reported.Run))
            return;
        var last = work.GetValueOrDefault(site);
        work[site] = reported;
        var steps = last is not null && last.Run == reported.Run && last.Round == reported.Round ? reported.Step - last.Step
            : reported.Step;
        if (steps < 1)
            return;
        liveness.RecordProgress(site, steps);
        EndSuspicion(site);
        var run = ledger.State.Runs.GetValueOrDefault(reported.Run);
        if (run is { Phase: RunPhase.Collecting or RunPhase.Waiting } && run.CurrentRound!.Round == reported.Round
            && run.CurrentRound.Sites.GetValueOrDefault(site)?.Stage is SiteStage.Invited or SiteStage.Failed)
        {
            ledger.Append(new SiteStarted(reported.Run, reported.Round, site));
        }
    }

    /// <summary>Watches the sites that have work to do, and no others.</summary>
    public void ExpectWork()
    {
        var working = ledger.State.OpenRuns.Select(ledger.State.RunOf)
            .Where(r => r.Phase is RunPhase.Collecting or RunPhase.Waiting)
            .SelectMany(r => r.CurrentRound!.Sites.Values.Where(s => s.Stage is SiteStage.Invited or SiteStage.Started).Select(s => s.Site))
            .ToHashSet();
        foreach (var site in ledger.State.Sites.Keys)
        {
            if (working.Contains(site))
                liveness.StartWatching(site);
            else
                liveness.StopWatching(site);
        }
    }

    /// <summary>Suspects the watched sites that make no progress.</summary>
    public void SuspectSilentSites()
    {
        foreach (var site in ledger.State.Sites.Values.Where(s => s.SuspicionReason is null && !s.IsRemoved))
        {
            if (liveness.GetSuspicionReason(site.Site) is { } reason)
                ledger.Append(new SiteSuspected(site.Site, reason));
        }
    }

    /// <summary>
    /// Gets the maximum number of steps of a round at a site: from the protocol, or an epoch over the approved number of patients.
    /// </summary>
    private long GetMaxSteps(SiteId site, RunId run)
    {
        if (!ledger.State.Runs.ContainsKey(run))
            return 0;
        var study = ledger.State.StudyOf(run);
        var training = study.Protocol.ForModel(run.Strategy).Training;
        return training.RoundSteps > 0 ? training.RoundSteps
            : training.RoundEpochs * (study.ApprovalOf(site, ledger.Now)?.MostSamples ?? 0);
    }

    private void EndSuspicion(SiteId site)
    {
        if (ledger.State.Sites[site].SuspicionReason is not null)
            ledger.Append(new SiteReturned(site));
    }
}
