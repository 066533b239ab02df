namespace Lamella.Evidence;

/// <summary>Lists what a reader must not conclude from a study with totals.</summary>
internal static class TalliedLimits
{
    public static IEnumerable<string> Of(ReportView view, TalliedFigures figures)
    {
        var (protocol, isSimulated) = (view.Protocol, view.Model.Deployment is null);
        if (view.Model.SyntheticData)
            yield return StudyLimits.Synthetic;
        foreach (var limit in StudyLimits.OfEveryStudy(view))
            yield return limit;
        if (protocol.Task is SurvivalTask)
            yield return StudyLimits.Ranks;
        if (figures.Overall?.Sizes is [_, ..] sizes && sizes.Min(s => Math.Min(s.With, s.Without))
            is var rarest and < StudyLimits.EnoughEvents)
            yield return $"The smallest outcome group has about {rarest:0} patients; at least {StudyLimits.EnoughEvents} are recommended. "
                + "Small differences may be due to chance.";
        yield return isSimulated ? StudyLimits.Simulated
            : "Each hospital calculated its part of the totals on its own patients. Nobody outside the hospital can check it.";
        if (MeasuredLimits.OfStrategies(view) is { } strategies)
            yield return strategies + ".";
        yield return StudyLimits.Research;
    }

    /// <summary>Names the training hospitals whose patients are not in the totals; null if there are none.</summary>
    public static string? DescribeMissing(ReportView view)
    {
        if (view.Model.Tally is not { } tally)
            return null;
        var remedy = $"A hospital allows it with \u201C{SiteMetrics.Analyses}\u201D in the metrics of its policy and of its approval.";
        var missing = view.Protocol.MainSites.Except(tally.Hospitals.Select(h => h.Site)).Select(site => view.SiteName(site.Value))
            .ToList();
        return missing.Count == 0 ? null
            : tally.Hospitals.IsEmpty ? "This report has no totals over all hospitals, because fewer than "
                + $"{Math.Min(view.Protocol.MainSites.Length, SecureAggregationSpec.UsualMinSites)} hospitals allowed their totals. "
                + $"{remedy}"
            : $"The figures and tables of this report lack the patients of {string.Join(", ", missing)}, which had left the study or did "
                + $"not allow their totals. {remedy}";
    }
}
