namespace Lamella.Evidence;

/// <summary>The mean of a finished model over the hospitals that test it.</summary>
internal static class EvaluationMean
{
    /// <summary>
    /// Gives the mean an interval that follows from those of the hospitals, so that it is the same where patients stay at the hospitals.
    /// Changes no other study.
    /// </summary>
    /// <param name="summaries">The model at each hospital, and its mean.</param>
    public static ImmutableArray<ArmSummary> AddInterval(StudyProtocol protocol, ImmutableArray<ArmSummary> summaries)
    {
        if (!protocol.IsEvaluation)
            return summaries;

        var sites = summaries.Where(s => ScopeNames.SiteOf(s.Scope) is not null && s is { Mean: not null, Low: not null }).ToList();
        var below = MeanInterval.CombineMargins([.. sites.Select(site => (site.Mean - site.Low)!.Value)]);
        var above = MeanInterval.CombineMargins([.. sites.Select(site => (site.High - site.Mean)!.Value)]);

        bool IsTheirMean(ArmSummary summary) => summary.Scope == ScopeNames.MeanOfSites && summary.Sites == sites.Count;

        return [.. summaries.Select(s => IsTheirMean(s) ? s with { Low = s.Mean - below, High = s.Mean + above } : s)];
    }
}
