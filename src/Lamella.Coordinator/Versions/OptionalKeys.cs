namespace Lamella.Coordinator;

/// <summary>Tells a researcher how to propose a new draft to older programs.</summary>
internal static class OptionalKeys
{
    private const string Consent = $"study-proposed.metrics: {SiteMetrics.ExactTotals}";

    /// <summary>The keys of drafts without which a study still runs, each with the consequence.</summary>
    private static readonly Dictionary<string, string> Losses = new()
    {
        ["analyses.exact"] = "its totals have noise",
        ["analyses.countOutliers"] = "outliers are not counted",
        ["analyses.countCorrections"] = "corrected slides are not counted",
        ["analyses.earlierModel"] = "the earlier model is not compared",
        ["secureAggregation.mergeRareCodes"] = "rare codes are not merged",
    };

    /// <summary>Gets a further sentence for a remedy; empty if the study needs one of the names.</summary>
    /// <param name="unknown">The names that the older program cannot read.</param>
    public static string DescribeRemoval(IEnumerable<string> unknown)
    {
        var keys = unknown.Except([Consent]).ToList();
        if (keys.Count == 0 || !keys.TrueForAll(Losses.ContainsKey))
            return "";

        var losses = ReportFormat.List([.. keys.Select(key => Losses[key])]);
        var settings = string.Join(' ', keys.Select(key => $"--set {key}=null"));
        return $" The study can also run now, but then {losses}. For that, delete these keys from the protocol, or add to the "
            + $"command: {settings}";
    }
}
