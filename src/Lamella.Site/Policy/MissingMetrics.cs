namespace Lamella.Site;

/// <summary>Tells a steward which figures the policy withholds, and which line would allow them.</summary>
internal static class MissingMetrics
{
    /// <summary>Warns of the figures that a study requests and can run without; null if the policy allows them all.</summary>
    public static string? GetWarning(SitePolicy policy, StudyProtocol protocol, bool isOnPage = false)
    {
        var missing = SiteMetrics.ListOptional(protocol).Except(policy.Metrics).ToList();
        if (missing.Count == 0)
            return null;
        var warning = $"The policy's metrics lack {Describe(missing)}, which an approval must therefore leave out.";
        if (isOnPage)
            return $"{warning} To allow these figures, an administrator ticks them on the page “Policy” before you approve.";
        return $"{warning} To allow these figures, change the policy ({SiteFolder.PolicyName}) before you approve. The new line is "
            + FormatLine(policy, missing);
    }

    /// <summary>Names metrics, each with its meaning.</summary>
    public static string Describe(IEnumerable<string> metrics) =>
        string.Join(" and ", metrics.Select(metric => $"'{metric}' ({SiteMetrics.Describe(metric)})"));

    /// <summary>Leaves out the consent to exact totals at a hospital that has the guarantee, and sends none.</summary>
    public static ImmutableArray<string> LimitConsent(StudyProtocol protocol, SiteId site, ImmutableArray<string> metrics) =>
        protocol.Plan.HasGuarantee(site) ? metrics.Remove(SiteMetrics.ExactTotals) : metrics;

    /// <summary>Gets the policy's line of metrics with some more.</summary>
    public static string FormatLine(SitePolicy policy, IEnumerable<string> added) =>
        $"metrics: [{string.Join(", ", policy.Metrics.Concat(added))}]";
}
