namespace Lamella.Federation;

/// <summary>Decides whose patients a tally includes, and when it begins.</summary>
internal static class TallyRules
{
    /// <summary>The fewest patients of a model that a hospital trains alone, and the fewest with each of two outcomes.</summary>
    public const int MinOwnPatients = 10, MinOwnOutcome = 2;

    /// <summary>Gets the hospitals of the attempt that have approved the totals; none if they are too few to hide each other.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static ImmutableArray<SiteId> GetContributors(StudyState study, long time)
    {
        ImmutableArray<SiteId> approving = [.. study.Attempt!.Sites.Keys.Where(site => HasApproved(study, site, time))];
        return approving.Count(study.Protocol.MainSites.Contains) >= GetMinContributors(study.Protocol) ? approving : [];
    }

    /// <summary>Gets the fewest hospitals whose patients can hide each other in masked totals.</summary>
    public static int GetMinContributors(StudyProtocol study) => Math.Min(study.Plan.Sum.MinSites, SecureAggregationSpec.UsualMinSites);

    /// <summary>Gets whether a run's tally waits for the model on clinical variables, with which it compares.</summary>
    public static bool AwaitsBaseline(FederationState state, RunId run)
    {
        var clinical = state.StudyOf(run).Protocol.ClinicalBaselineOf(run.Strategy);
        return clinical is not null && state.OpenRuns.Contains(run with { Strategy = clinical });
    }

    /// <summary>Gets whether a hospital has enough patients for a model of its own.</summary>
    /// <param name="outcomes">The outcomes of its training patients.</param>
    public static bool HasOwnModel(StudyProtocol protocol, IReadOnlyCollection<float> outcomes)
    {
        if (outcomes.Count < MinOwnPatients)
            return false;

        return protocol.Task switch
        {
            RegressionTask => true,
            SurvivalTask => outcomes.Count(outcome => outcome == 1) >= MinOwnOutcome,
            _ => outcomes.CountBy(outcome => outcome).Count(group => group.Value >= MinOwnOutcome) >= 2,
        };
    }

    private static bool HasApproved(StudyState study, SiteId site, long time) =>
        study.ApprovalOf(site, time)?.Metrics.Contains(SiteMetrics.Analyses) is true;
}
