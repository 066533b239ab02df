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

    /// <summary>Says in one sentence which analyses the kind of study does not allow; null if it allows all.</summary>
    public static string? DescribeOmitted(StudyProtocol protocol) => protocol switch
    {
        { Plan.Guarantee: not null } =>
            "With differential privacy, hospitals send no sums for adjusted ratios, survival curves, subgroups or a "
            + "table of patients, because such sums tie patients to each other or would drown in the noise.",
        { Analyses: null } => null,
        { Plan.HasTotals: false } =>
            "Without masks each hospital sends its totals alone, so ratios and curves rest on the test patients of one seed, "
            + (protocol.Task is BinaryTask ? "there is no decision curve, " : "")
            + $"and a regression leaves out a hospital with fewer than {StratifiedFit.EventsPerTerm} events for each term.",
        _ when protocol.Task is BinaryTask && protocol.MainSites.Length < protocol.Sites.Length =>
            "The external hospitals have no ROC or calibration curves, because each sends its counts alone and with the full noise.",
        _ => null,
    };

    /// <summary>Names the training hospitals whose patients are not in the totals; null if there are none.</summary>
    public static string? DescribeMissing(ReportView view)
    {
        if (view.Model.Tally is not { } tally)
            return null;
        var remedy = $"A hospital allows it with \u201C{SiteMetrics.Analyses}\u201D in the metrics of its policy and of its approval.";
        var missing = view.Protocol.MainSites.Except(tally.Hospitals.Select(h => h.Site)).Select(site => view.SiteName(site.Value))
            .ToList();
        return missing.Count == 0 ? null
            : !view.Protocol.Plan.HasTotals
            ? $"The analyses lack the patients of {string.Join(", ", missing)}, which have too few test patients, have "
                + $"not answered yet, or did not allow their totals. {remedy}"
            : tally.Hospitals.IsEmpty ? "This report has no totals over all hospitals, because fewer than "
                + $"{Math.Min(view.Protocol.MainSites.Length, SecureAggregationSpec.UsualMinSites)} hospitals allowed their totals. "
                + $"{remedy}"
            : $"The figures and tables of this report lack the patients of {string.Join(", ", missing)}, which had left the study or did "
                + $"not allow their totals. {remedy}";
    }
}
