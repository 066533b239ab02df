namespace Lamella.Coordinator;

/// <summary>Creates descriptions of studies at one moment.</summary>
/// <param name="state">The federation.</param>
/// <param name="atWork">The work that each site last reported.</param>
/// <param name="stuck">Runs that are blocked by an error of the coordinator.</param>
/// <param name="unadmitted">Sites that wait for admission.</param>
/// <param name="now">Milliseconds since 1970 UTC.</param>
internal sealed class StudyViewFactory(
    FederationState state, IReadOnlyCollection<SiteId> connected, IReadOnlyDictionary<SiteId, WorkProgress> atWork,
    IReadOnlyDictionary<RunId, LamellaException> stuck, IReadOnlyCollection<SiteId> unadmitted, long now)
{
    public StudyView Of(StudyState study)
    {
        var waits = new StudyWaits(state, now) { Lost = [.. state.Sites.Keys.Except(connected)] }.List(study);
        return Describe(study) with
        {
            Waits = waits,
            IsBlocked = waits.Exists(wait => wait.IsBlocking) || study.Runs.Any(stuck.ContainsKey),
            TissueRefusals = [.. ListTissueRefusals(study).Select(site => site.Value)],
        };
    }

    private IEnumerable<SiteId> ListTissueRefusals(StudyState study)
    {
        if (TissueQuestion.Of(study) is null || TissueQuestion.FindRun(state, study) is null)
            return [];

        return from site in study.Protocol.Sites.Select(site => site.Id).Except(study.TileReviews.Keys)
               let lacksApproval = study.GetTileReviewBlockingReason(state.Sites.GetValueOrDefault(site), now) is not null
               where lacksApproval || study.FindTissueTurn(site) == TissueTurn.Refused
               select site;
    }

    private StudyView Describe(StudyState study) => new(
        study.Study,
        study.Protocol.Study,
        study.Proposal.Purpose,
        study.Proposal.ProposedBy,
        state.StatusOf(study),
        [.. study.Protocol.Sites.Select(s => s.Id).Order().Select(site => SiteIn(study, site))],
        [.. study.Runs.Select(state.RunOf).Select(run => RunIn(study, run))])
    {
        Models = [.. (study.Protocol.Models ?? []).Select(m => m.Name)],
        Disclosure = study.IsRetired ? RetiredStudies.Refusal : Disclosure.Describe(study.Protocol),
        HasGuarantee = ModelRelease.HasGuarantee(study),
        Retired = study.IsRetired ? RetiredStudies.Describe(study.Protocol) : null,
        Attempt = AttemptRules.Describe(study, study.SummingSites),
        Warning = WithheldAnalyses.GetWarning(study, now),
    };

    private StudySiteView SiteIn(StudyState study, SiteId site)
    {
        var work = atWork.GetValueOrDefault(site) is { } at && at.Run.ProtocolSha256 == study.Study && state.OpenRuns.Contains(at.Run)
            ? new SiteWorkView(at.Run.Strategy, at.Run.Seed, at.Round, at.Step, at.Steps)
            : null;
        var orders = SiteRules.GetScoreOrders(state, site, now).Where(order => order.Run.ProtocolSha256 == study.Study);
        return new StudySiteView(site.Value, connected.Contains(site),
            Reapprovals.DescribeAbsence(state, study, site, now), work,
            orders.Sum(order => Math.Max(1, order.Arms.Length)))
        {
            AwaitsAdmission = unadmitted.Contains(site) && state.StatusOf(study).IsOpen(),
            Failure = study.Failures.GetValueOrDefault(site),
            LeftOut = study.DescribeLeftOut(state.Sites.GetValueOrDefault(site), now),
            NeedsNewApproval = Reapprovals.IsDue(state, study, site) || AttemptRules.GetUncoveredReason(study, site) is not null,
            RequestedChange = study.ChangeRequests.GetValueOrDefault(site)?.Reason,
            DeclinedBecause = study.Answers.GetValueOrDefault(site) switch
            {
                StudyRefused refused => refused.Reason,
                ApprovalRevoked revoked when !Reapprovals.IsAutomatic(revoked) => revoked.Reason,
                _ => null,
            },
        };
    }

    private static int CountRounds(StudyState study, RunState run)
    {
        if (study.IsRetired || FoldFits.FindLeader(study.Protocol, run.Run) is not null)
            return 0;
        if (run is { IsScorable: true, Masks.IsConverged: true })
            return run.Round;
        return RunLength.Rounds(study.Protocol, study.Protocol.Strategies.First(s => s.Name == run.Run.Strategy));
    }

    private RunView RunIn(StudyState study, RunState run) => new(
        run.Run.Strategy,
        run.Run.Seed,
        run.Status,
        Math.Max(0, run.Round),
        CountRounds(study, run),
        run.LastOutcome?.Loss,
        run.Model,
        run.Phase == RunPhase.Ended ? run.Reason
            : RunWaitingReason.Of(state, run, connected, atWork, stuck.GetValueOrDefault(run.Run), now))
    {
        Scaling = run.Aggregates,
    };
}
