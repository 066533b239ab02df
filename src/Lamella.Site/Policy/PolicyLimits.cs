namespace Lamella.Site;

/// <summary>Compares what a study releases, over all its models, with the limits of a policy.</summary>
internal static class PolicyLimits
{
    /// <summary>Gets the objections that follow from the protocol alone.</summary>
    public static IEnumerable<PolicyObjection> OfProtocol(SitePolicy policy, StudyProtocol protocol, SiteId? site = null) =>
        PolicyObjections.OfProtocol(policy, protocol, site).Select(o => new PolicyObjection(o.Reason, o.Remedy));

    /// <summary>Gets the objections that follow from a hospital's patients.</summary>
    /// <param name="patients">The fewest patients that it trains on; 0 if it only tests.</param>
    /// <param name="rebuilt">The patients that its trial attack reconstructed; null if there was no attack.</param>
    public static IEnumerable<PolicyObjection> OfHospital(SitePolicy policy, StudyProtocol protocol, SiteId site, long patients,
        int? rebuilt) =>
        PolicyObjections.OfHospital(policy, protocol, site, patients, rebuilt).Select(o => new PolicyObjection(o.Reason, o.Remedy));

    /// <summary>Gets the objections that follow from a hospital's audit of the study's models.</summary>
    /// <param name="risk">What it measured on its own patients; null for nothing.</param>
    public static IEnumerable<PolicyObjection> OfAudit(SitePolicy policy, MembershipRisk? risk)
    {
        if (risk is { HasUntriedModel: true } && policy.MaxOutcomesRevealed is not null)
        {
            yield return new("updates.maxOutcomesRevealed: the trial attack was not tried on a network that diverges or does not learn",
                "Lower its learning rate, or choose another head.");
        }

        OutcomeRisk?[] measured = [risk?.WorstOutcomes, risk?.RawOutcomes];
        var worst = measured.MaxBy(outcomes => outcomes?.GetRevealed());
        if (worst is not null && worst.GetRevealed() > policy.MaxOutcomesRevealed)
            yield return new($"updates.maxOutcomesRevealed: an attacker can read the outcomes of {worst.OfMembers} % of the training "
                + $"patients and of {worst.OfOthers} % of others; the maximum difference is {policy.MaxOutcomesRevealed}",
                $"Set 'privacy={{epsilon: {PrivacySpec.UsualEpsilon}}}'");
        if (risk?.Outcomes is var (read, guessed) && read > policy.MaxOutcomesRead)
            yield return new($"updates.maxOutcomesRead: an attacker can read the outcomes of {read} % of the training patients; the "
                + $"maximum is {policy.MaxOutcomesRead} %, and guessing reaches {guessed} %",
                $"Set 'privacy={{epsilon: {PrivacySpec.UsualEpsilon}}}', or use fewer clinical variables or statistics in "
                    + "inputs.bags.pool");
    }
}
