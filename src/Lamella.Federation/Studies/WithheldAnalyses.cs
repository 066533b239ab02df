namespace Lamella.Federation;

/// <summary>Finds approvals without <see cref="SiteMetrics.Analyses"/>: those of earlier releases, and those after lost records.</summary>
internal static class WithheldAnalyses
{
    /// <summary>Warns of the hospitals that have approved a study without its totals; null if there are none.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? GetWarning(StudyState study, long time)
    {
        if (study.IsRetired)
            return null;
        var withholding = study.Protocol.Sites.Select(site => site.Id)
            .Where(site => study.ApprovalOf(site, time)?.Metrics.Contains(SiteMetrics.Analyses) is false).ToList();
        if (withholding.Count == 0)
            return null;
        var needed = Readable.Counted(TallyRules.GetMinContributors(study.Protocol), "hospital");
        var deadline = study.Protocol.IsEvaluation ? "the test starts" : "training ends";
        return $"{string.Join(", ", withholding)} approved without '{SiteMetrics.Analyses}'. The report's totals lack these patients. "
            + $"With fewer than {needed} in them, the study has no report. "
            + $"A hospital can add '{SiteMetrics.Analyses}' to the metrics of its policy, and approve again before {deadline}. "
            + "After that, it takes a new study.";
    }
}
