namespace Lamella.Federation;

/// <summary>Describes what a study loses when hospitals do not approve <see cref="SiteMetrics.Analyses"/>.</summary>
internal static class WithheldAnalyses
{
    /// <summary>Describes the loss if these hospitals withhold their totals.</summary>
    public static string DescribeLoss(StudyProtocol protocol, IEnumerable<SiteId> withholding)
    {
        if (!protocol.Plan.HasTotals || protocol.IsEvaluation)
            return "The report's curves and ratios then lack these patients.";
        var needed = TallyRules.GetMinContributors(protocol);
        var remaining = protocol.Sites.Where(site => site.Role == SiteRole.Train).Select(site => site.Id).Except(withholding).Count();
        var hasTestSet = protocol.Plan.Groups.Further.Contains(PatientGroup.TestSet);
        var figures = hasTestSet ? "figure of the test set" : "overall figure";
        if (remaining < needed)
            return $"The report then has no totals of any hospital: no {figures}, verdict, curves, ratios or subgroups. Totals need "
                + $"{Readable.Counted(needed, "training hospital")}.";
        var lostFigure = hasTestSet ? $" It then has no {figures}." : "";
        return $"The report's totals then lack these patients. With fewer than {needed} training hospitals in them, it has no totals."
            + lostFigure;
    }

    /// <summary>Warns of the hospitals that have approved a study without its totals; null if there are none.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? GetWarning(StudyState study, long time)
    {
        if (study.IsRetired || !SiteMetrics.AskedInRounds(study.Protocol).Contains(SiteMetrics.Analyses))
            return null;
        var withholding = study.Protocol.Sites.Select(site => site.Id)
            .Where(site => study.ApprovalOf(site, time)?.Metrics.Contains(SiteMetrics.Analyses) is false).ToList();
        if (withholding.Count == 0)
            return null;
        var deadline = study.Protocol.IsEvaluation ? "the test starts" : "training ends";
        return $"{string.Join(", ", withholding)} approved without '{SiteMetrics.Analyses}'. {DescribeLoss(study.Protocol, withholding)} "
            + $"A hospital can add '{SiteMetrics.Analyses}' to the metrics of its policy, and approve again before {deadline}. "
            + "After that, it takes a new study.";
    }
}
