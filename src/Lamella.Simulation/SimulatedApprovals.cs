namespace Lamella.Simulation;

/// <summary>Refuses a simulated study that a coordinator, or a hospital with a given policy, would refuse.</summary>
internal static class SimulatedApprovals
{
    /// <param name="seeds">The seeds to run.</param>
    /// <returns>A note for each figure that hospitals would not send.</returns>
    /// <exception cref="LamellaException">The study would not be proposed, or not be approved.</exception>
    public static IEnumerable<string> Require(Study study, IEnumerable<ulong> seeds, SitePolicy policy)
    {
        var protocol = study.Protocol;
        if (Capability.Refused(protocol).FirstOrDefault() is { } simulated)
            throw new LamellaException(ErrorCodes.UsageWrong, simulated.Reason, $"Simulate it without --policy. {simulated.Remedy}");
        if (seeds.Except(protocol.Seeds).ToList() is [_, ..] others)
            throw new LamellaException(ErrorCodes.PolicyRefused,
                $"Hospitals approve only the protocol's seeds, and not {string.Join(", ", others)}.",
                "List the seeds in the protocol's 'seeds', and simulate into a new folder without --seed.");
        var found = PolicyFindings.Of(policy, protocol, [.. protocol.Sites.Select(site => Review(study, site))], isBinding: true);
        if (found.Refusals.Count > 0)
            throw new LamellaException(ErrorCodes.PolicyRefused,
                $"The hospitals' policy forbids the approval: {string.Join("; ", found.Refusals.Select(o => o.Reason).Distinct())}.",
                string.Join('\n', found.Refusals.Select(o => o.Remedy).Distinct()));
        return found.ForbiddenMetrics.Select(metric =>
            $"The policy does not allow {metric}. This simulation shows these figures, but hospitals would not send them.");
    }

    /// <summary>Counts a site's patients and attacks its updates; as in a hospital's review, the attack draws publicly.</summary>
    private static SiteCheckResult Review(Study study, SiteSpec site) =>
        SiteCheckResult.Review(study.Protocol, site, study.Sites[site.Id] with { Secret = null });
}
