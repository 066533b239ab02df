namespace Lamella.Faults;

/// <summary>
/// Holds what a simulated federation did against what must be: every run ended and truthfully, nothing lost or counted twice, every copy of
/// the ledger verifies, and the model is the one that a plain loop makes of the same contributions.
/// </summary>
/// <param name="federation">What was run.</param>
/// <param name="undisturbed">The same federation with nothing happening to it.</param>
internal sealed class FaultOracle(SimulatedFederation federation, Lazy<SimulatedFederation> undisturbed)
{
    private readonly List<string> violations = [.. federation.Truth.Violations];

    /// <summary>What does not hold.</summary>
    public IReadOnlyList<string> Check()
    {
        var entries = federation.Coordinator.Disk.Entries;
        var verdict = LedgerAudit.Run(entries);
        if (verdict.Flaw is { } flaw)
            violations.Add($"the coordinator's ledger does not hold: {flaw.Message}");
        CheckCopies(entries);
        if (federation.Coordinator.State is not { } state)
        {
            violations.Add("the coordinator is down after the faults have ended");
            return violations;
        }

        if (federation.Coordinator.Paused is { } paused)
            violations.Add($"the coordinator is paused after the faults have ended: {paused.Message}");
        var events = entries.Select(e => EventEncoding.Decode(e.Body.AsSpan())).ToList();
        foreach (var refused in events.OfType<StatementRefused>()
            .Where(r => !Suffers(r.Site, FaultKind.Garbage)
                && !(Suffers(r.Site, FaultKind.SiteReplaced) && r.Reason.Contains("not signed", StringComparison.Ordinal))))
            violations.Add($"what {refused.Site} honestly said was refused: {refused.Reason}");
        foreach (var run in federation.Runs)
            CheckRun(state, run, events);
        return violations;
    }

    private bool Suffers(SiteId site, FaultKind kind) => federation.Scenario.Faults.Any(f => f.Kind == kind && f.Site == site);

    private void CheckCopies(List<LedgerEntry> entries)
    {
        foreach (var site in federation.Sites.Where(s => !Suffers(s.Site, FaultKind.SiteRevoked)))
        {
            if (site.Agent is null)
                violations.Add($"{site.Site} is down after the faults have ended");
            else if (site.Agent.StopReason is { } stopped)
                violations.Add($"{site.Site} has stopped: {stopped.Message}");
            if (!site.Disk.Entries.Select(e => e.Hash).SequenceEqual(entries.Select(e => e.Hash)))
                violations.Add(
                    $"{site.Site} has another ledger than the coordinator ({site.Disk.Entries.Count} of {entries.Count} entries)");
            if (site.Agent is { Unsent.Count: > 0 })
                violations.Add($"{site.Site} still has {site.Agent.Unsent.Count} unsent statements");
        }
    }

    private void CheckRun(FederationState state, RunId id, List<LedgerEvent> events)
    {
        if (state.Runs.GetValueOrDefault(id) is not { } run)
        {
            if (state.Studies.GetValueOrDefault(id.ProtocolSha256)?.Cancellation is null)
                violations.Add("a run was never asked for");
            return;
        }

        // Approvals that were withdrawn before it could open leave it in the queue.
        if (run.Phase == RunPhase.Queued && Quorum.GetApprovalShortfall(state, state.StudyOf(id), state.Time) is not null)
            return;
        if (run.Phase != RunPhase.Ended)
        {
            violations.Add($"a run is {run.Status} after the faults have ended: {run.Phase} {run.WaitingReason}");
            return;
        }

        new RunOracle(federation, run, events, violations).Check();
        CheckUpdates(run, events);
        if (HasUndisturbedUpdates(run) && undisturbed.Value.Coordinator.State!.RunOf(id).Model != run.Model)
            violations.Add("every site contributed to every round, and the model is not that of the undisturbed run");
    }

    /// <summary>Gets whether a run had all sites in its first attempt, and no fault could change what they computed.</summary>
    private bool HasUndisturbedUpdates(RunState run) => run is { Status: RunStatus.Completed, Masks.Attempt: 1 }
        && !federation.Scenario.Faults.Any(f => f.Kind is FaultKind.ConsentWithdrawn or FaultKind.WorkDiffers or FaultKind.LyingSite);

    /// <summary>Every submitted update is summed, rejected or set aside, unless its site, its attempt or its run ends before.</summary>
    private void CheckUpdates(RunState run, List<LedgerEvent> events)
    {
        foreach (var (index, e) in events.Index())
        {
            if (e is UpdateSubmitted update && update.Run == run.Run && !events.Skip(index).Any(later => Settles(later, update)))
                violations.Add($"the update of {update.Site} for round {update.Round} is lost: nothing says what became of it");
        }
    }

    private static bool Settles(LedgerEvent e, UpdateSubmitted update) => e switch
    {
        RoundClosed closed => closed.Contributions.Any(c => c.Update == update.Update),
        UpdateRejected rejected => rejected.Update == update.Update,
        UpdateLate late => late.Update == update.Update,
        SiteExcluded excluded => excluded.Run == update.Run && excluded.Site == update.Site && excluded.Round == update.Round,
        RunRestarted restarted => restarted.Run == update.Run,
        RunEnded ended => ended.Run == update.Run && ended.Status is RunStatus.Failed or RunStatus.Cancelled,
        _ => false,
    };
}
