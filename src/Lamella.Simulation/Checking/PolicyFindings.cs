namespace Lamella.Simulation;

/// <summary>Says whether a coordinator and hospitals with a given policy would accept a study.</summary>
/// <param name="Refusals">The reasons why they would not, each with a remedy.</param>
/// <param name="IsBinding">Whether a refusal fails the check; otherwise the study may be meant only for simulation.</param>
/// <param name="LeavesNoTraining">Whether the remedies would leave no hospital that trains.</param>
/// <param name="SimulatedOnly">The settings that only a simulation trains.</param>
/// <param name="ForbiddenMetrics">The optional figures that the policy does not allow.</param>
internal sealed record PolicyFindings(IReadOnlyList<PolicyObjection> Refusals, bool IsBinding, bool LeavesNoTraining,
    IReadOnlyList<string> SimulatedOnly, IReadOnlyList<string> ForbiddenMetrics)
{
    internal static PolicyFindings Of(SitePolicy policy, StudyProtocol protocol, IReadOnlyList<SiteCheckResult> sites, bool isBinding)
    {
        List<PolicyObjection> refusals =
        [
            .. Capability.Refused(protocol).Select(c => new PolicyObjection(c.Reason, c.Remedy!)),
            .. PolicyLimits.OfProtocol(policy, protocol),
            .. ListOfSum(policy, protocol, sites),
            .. from site in sites.OrderByDescending(s => s.MinTrained)
               from objection in PolicyLimits.OfHospital(policy, protocol, site.Site.Id, site.MinTrained, site.Leak?.Rebuilt)
                   .Concat(PolicyLimits.OfAudit(policy,
                       (policy.MaxOutcomesRead ?? policy.MaxOutcomesRevealed) is null || site.Source is not { } source ? null
                       : PrivacyAudit.MeasureMembership(protocol, [(site.Site, source)])))
               select objection with { Reason = $"{site.Site.Id}: {objection.Reason}" },
        ];
        var testOnly = new TestOnlyRemedy(protocol, sites, refusals);
        var left = testOnly.TrainingCount;
        if (refusals.Count > 0 && testOnly.QuorumSetting is { } quorum)
            refusals.Add(new($"quorum.sites: only {left} hospitals would then train", $"Also set {quorum}"));
        return new PolicyFindings(refusals, isBinding, !protocol.IsEvaluation && left == 0,
            [.. Capability.Skipped(protocol).Select(c => c.Key)],
            [.. SiteMetrics.ListOptional(protocol).Except(policy.Metrics)]);
    }

    private static IEnumerable<PolicyObjection> ListOfSum(SitePolicy policy, StudyProtocol protocol, IReadOnlyList<SiteCheckResult> sites)
    {
        if (!PolicyObjections.CountsSum(policy, protocol) || sites.Count == 0 || sites.Any(site => site.Fault is not null))
            yield break;
        var training = sites.Where(site => site.MinTrained > 0).ToList();
        if (PolicyObjections.CheckSum(policy, [.. training.Select(site => (long)site.MinTrained)]) is not { } tooFew)
            yield break;

        var small = training.FindAll(site => site.MinTrained < policy.MinPatients);
        if (small.Count == training.Count)
        {
            yield return new(tooFew, "Add patients, or a larger hospital.");
            yield break;
        }

        var settings = small.Select(site => $"sites.{site.Site.Id}.role=external");
        yield return new(tooFew, $"Let the small hospitals only test: set {string.Join(' ', settings)}");
    }
}
