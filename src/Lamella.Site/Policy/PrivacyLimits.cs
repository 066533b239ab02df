using static Lamella.Site.PolicyRules;

namespace Lamella.Site;

/// <summary>Compares a study's masks, blur and noise with what a policy demands.</summary>
internal static class PrivacyLimits
{
    public static IEnumerable<PolicyObjection> Of(SitePolicy policy, StudyProtocol protocol)
    {
        var (sites, masks) = (SecureAggregationSpec.GetMinSites(protocol), protocol.SecureAggregation);
        if (sites < policy.MinSites)
            yield return new(masks is null ? $"updates.minimumSites: {Disclosure.ForHospital}; the policy requires sums over "
                    + $"{policy.MinSites:N0} sites"
                : CheckMin("updates.minimumSites", "a sum may include", sites, policy.MinSites, "sites"),
                protocol.MainSites.Length < policy.MinSites ? "Add training hospitals, or remove this one from 'sites'."
                : $"Set {(masks is null ? "'secureAggregation={}' " : "")}quorum.sites={policy.MinSites}");
        else if (sites == 2 && policy.MinSites != 2 && masks!.Blur)
            yield return new("updates.minimumSites: the other hospital can read this one's blurred updates, which needs minimumSites: 2",
                "Add a third training hospital or differential privacy, or work without masks: set secureAggregation=~"
                    + (protocol.Split is CrossValidation ? " 'split={kind: seeded, testShare: 0.3}'" : "")
                    + (protocol.Inputs.Clinical.IsEmpty ? "" : $" inputs.smallestGroup={InputSpec.UsualSmallestGroup}"));
        if (policy is { MinSites: > 1, AllowsExactSums: false } && masks is not null && RunLength.GradientsOfSite(protocol) > 0)
            yield return new("updates.exactSums: the study's regressions send exact gradients", "Set secureAggregation.blur=on");

        var allowed = Math.Min(policy.MaxEpsilon ?? policy.Budget, policy.Budget);
        if (protocol.Privacy is { } privacy ? privacy.Epsilon > allowed : policy.MaxEpsilon is not null)
            yield return new($"privacy.{(allowed < policy.Budget || protocol.Privacy is null ? "epsilon" : "budget")}: the study has "
                + $"{(protocol.Privacy is null ? "no differential privacy" : $"epsilon {protocol.Privacy.Epsilon:0.##}")}; the maximum is "
                + $"epsilon {allowed:0.##}", $"Set 'privacy={{epsilon: {allowed:0.##}}}'");
    }
}
