namespace Lamella.Simulation;

/// <summary>Joins the advice that single hospitals should only test, and adds what the rest of the protocol then needs.</summary>
internal sealed class TestOnlyRemedy
{
    private readonly StudyProtocol protocol;
    private readonly List<SiteId> tooSmall;

    /// <param name="refusals">The policy's objections. The errors in the sites' data can give the same advice.</param>
    public TestOnlyRemedy(StudyProtocol protocol, IEnumerable<SiteCheckResult> sites, IEnumerable<PolicyObjection> refusals)
    {
        this.protocol = protocol;
        var remedies = refusals.Select(refusal => refusal.Remedy).Concat(sites.Select(site => site.Fault?.Remedy ?? "")).ToList();
        tooSmall = [.. protocol.MainSites.Where(site => remedies.Exists(remedy => remedy.Contains(GetSetting(site))))];
    }

    /// <summary>Gets the number of hospitals that would still train.</summary>
    public int TrainingCount => protocol.MainSites.Length - tooSmall.Count;

    /// <summary>Gets the setting that lowers the quorum to these hospitals; null if it can stay.</summary>
    public string? QuorumSetting => TrainingCount > 0 && TrainingCount < protocol.Quorum.Sites ? $"quorum.sites={TrainingCount}" : null;

    /// <summary>Describes all changes in one line; null if a hospital's own advice is enough, or if no hospital would train.</summary>
    public string? Describe()
    {
        if (tooSmall.Count == 0 || TrainingCount == 0)
            return null;

        var settings = tooSmall.ConvertAll(GetSetting);
        if (QuorumSetting is not null)
            settings.Add(QuorumSetting);
        return settings.Count == 1 ? null : $"To let the hospitals that are too small only test, add: --set {string.Join(' ', settings)}";
    }

    private static string GetSetting(SiteId site) => $"sites.{site}.role=external";
}
