namespace Lamella.Faults;

/// <summary>Checks a run that has ended: attempts end for a cause, every sum is right, and the status is true.</summary>
/// <param name="events">The whole ledger.</param>
/// <param name="violations">Receives what does not hold.</param>
internal sealed class RunOracle(SimulatedFederation federation, RunState run, List<LedgerEvent> events, List<string> violations)
{
    private readonly RunPlan plan = federation.PlanOf(run.Run);

    public void Check()
    {
        var (sums, attempts) = (new PlainSums(plan, federation.Truth), new Dictionary<int, AttemptOpened>());
        var (context, isShort, lastRound, isConverged) = (-1, false, 0, false);
        List<MaskedUpdate>? updates = null;
        var tallied = new List<int>();
        foreach (var (index, e) in events.Index())
        {
            switch (e)
            {
                case AttemptOpened opened when opened.Study == run.Run.ProtocolSha256:
                    attempts[opened.Attempt] = opened;
                    CheckCause(opened);
                    break;
                case RunRestarted restarted when restarted.Run == run.Run:
                    tallied.Clear();
                    if (sums.Restart())
                        (lastRound, isConverged) = (0, false);
                    break;
                case ModelPublished published when published.Run == run.Run:
                    context = index;
                    break;
                case RoundClosed closed when closed.Run == run.Run:
                    updates = FindUpdates(closed, context, attempts[attempts.Count]);
                    break;
                case RoundAggregated aggregated when aggregated.Run == run.Run && updates is not null:
                    if (!sums.Follows(aggregated, updates))
                        violations.Add($"the result of round {aggregated.Round} is not what the plain updates give");
                    isShort |= plan.Protocol.MainSites.Except(updates.Select(u => u.Site)).Any();
                    if (updates[0].Order.Kind == RoundKind.Tally)
                    {
                        tallied.Add(aggregated.Round);
                        break;
                    }

                    if (aggregated.Round > 0 && aggregated.Round != ++lastRound)
                        violations.Add($"round {aggregated.Round} is aggregated in place of round {lastRound}");
                    isConverged = aggregated.Totals!.IsConverged is true;
                    break;
            }
        }

        var method = plan.Protocol.Plan[run.Run.Strategy];
        CheckStatus(isShort, isFinished: (isConverged || lastRound == plan.TotalRounds)
            && tallied.SequenceEqual(Enumerable.Range(plan.TotalRounds + 1, method.IsTallied(run.Run) ? method.Tally!.Rounds : 0)));
    }

    /// <summary>Gets what the files of a round hide; null unless they are those of all sites of the attempt for this very round.</summary>
    private List<MaskedUpdate>? FindUpdates(RoundClosed closed, int context, AttemptOpened attempt)
    {
        var updates = closed.Contributions.Select(c => federation.Truth.Find(c.Update)).OfType<MaskedUpdate>()
            .Where(u => u.Order.Attempt.Context.Index == context).ToList();
        var expected = attempt.Sites.Where(site => closed.Round > plan.TotalRounds || plan.Protocol.MainSites.Contains(site));
        if (updates.Select(u => u.Site).SequenceEqual(expected) && updates.Count == closed.Contributions.Length)
            return updates;
        violations.Add($"round {closed.Round} of attempt {attempt.Attempt} closes with other files than its sites made for it");
        return null;
    }

    /// <summary>Crashes, lost messages and full disks must not cost an attempt, since an approval covers few.</summary>
    private void CheckCause(AttemptOpened opened)
    {
        var hasCause = federation.Scenario.Faults.Any(f => opened.Reason.Contains(f.Site.Value, StringComparison.Ordinal)
            && f.Kind is FaultKind.ConsentWithdrawn or FaultKind.SiteRestored or FaultKind.WorkDiffers or FaultKind.LyingSite
                or FaultKind.SiteReplaced or FaultKind.SiteRevoked or FaultKind.SiteCloned);
        hasCause |= events.OfType<ApprovalRevoked>()
            .Any(e => !Reapprovals.IsAutomatic(e) && opened.Reason.Contains(e.Site.Value, StringComparison.Ordinal));
        if (opened.Attempt > 1 && !hasCause && !opened.Reason.EndsWith("stayed away", StringComparison.Ordinal))
            violations.Add($"attempt {opened.Attempt} begins without a cause: {opened.Reason}");
    }

    private void CheckStatus(bool isShort, bool isFinished)
    {
        var isTrue = run.Status switch
        {
            RunStatus.Completed => isFinished && !isShort,
            RunStatus.CompletedDegraded => isFinished && isShort,
            RunStatus.Failed => !run.Reason.Contains(ErrorCodes.SumInvalid, StringComparison.Ordinal)
                && federation.Scenario.CanLoseHospital,
            _ => federation.Scenario.Faults.Any(f => f.Kind == FaultKind.StudyCancelled),
        };
        if (!isTrue)
            violations.Add($"the run says {run.Status} ({run.Reason}); it is {(isFinished ? "finished" : "unfinished")}, "
                + $"and {(isShort ? "a" : "no")} round lacked a site");
    }
}
