namespace Lamella.Evidence;

/// <summary>How many models of a deployed study a site has tested.</summary>
/// <param name="ReportedModels">Models with signed scores.</param>
/// <param name="RequestedModels">Models to test so far.</param>
/// <param name="Withheld">Why metrics are withheld; empty if they are not.</param>
internal sealed record SiteScoringStatus(SiteId Site, int ReportedModels, int RequestedModels, string Withheld)
{
    internal string DescribeProgress()
    {
        if (RequestedModels == 0)
            return "no model to test yet";
        if (ReportedModels == 0)
            return "not tested yet";

        var progress = ReportedModels < RequestedModels ? $"{ReportedModels} of {RequestedModels} so far" : $"all {RequestedModels}";
        return Withheld.Length == 0 ? progress : $"{progress}, withheld: {Withheld}";
    }
}
