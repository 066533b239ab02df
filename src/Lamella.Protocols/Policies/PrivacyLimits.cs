using static Lamella.Protocols.PolicyObjections;

namespace Lamella.Protocols;

/// <summary>Compares a study's masks, perturbation and noise with what a policy demands.</summary>
internal static class PrivacyLimits
{
    public static IEnumerable<Objection> Of(SitePolicy policy, StudyProtocol protocol)
    {
        var plan = protocol.Plan;
        var (sites, isMasked) = (plan.Sum.MinSites, plan.Sum.IsMasked);
        if (sites < policy.MinSites)
            yield return new(!isMasked ? $"updates.minimumSites: {Disclosure.ForHospital}; the policy requires sums over "
                    + $"{policy.MinSites:N0} sites"
                : CheckMin("updates.minimumSites", "a sum may include", sites, policy.MinSites, "sites"),
                protocol.MainSites.Length < policy.MinSites ? "Add training hospitals, or remove this one from 'sites'."
                : $"Set {(isMasked ? "" : "'secureAggregation={}' ")}quorum.sites={policy.MinSites}");
        else if (sites == 2 && policy.MinSites != 2 && plan.Protection == Protection.Perturbation && !NoiseShares.EachAddsAll(protocol))
            yield return new("updates.minimumSites: the other hospital can read this one's perturbed updates, which needs minimumSites: 2",
                "Add a third training hospital or differential privacy, or work without masks: set 'secureAggregation=~'"
                + (protocol is { Analyses: null } or { Task: BinaryTask or SurvivalTask } ? "" : " 'analyses=~'")
                    + (protocol.Analyses is null ? "" : " 'seeds=[1, 2, 3, 4, 5]'")
                + (protocol.Primary == StudyModels.ByResult ? $" primary={protocol.ChoosePrimary(_ => null)}" : "")
                + string.Concat(plan.Methods.Where(m => m.ChoosesRidge).Select(m =>
                    $" '{(protocol.Models is null ? $"strategies.{m.Name}" : $"models.{m.Name}.strategy")}.chooseRidge=~'"))
                + (protocol.Split is CrossValidation ? " 'split={kind: seeded, testShare: 0.3}'" : "")
                    + (protocol.Inputs.Clinical.IsEmpty ? "" : $" inputs.smallestGroup={InputSpec.UsualSmallestGroup}"));
        if (policy is { MinSites: > 1, AllowsExactSums: false } && isMasked && plan.ExactGradients > 0)
            yield return new("updates.exactSums: the study's regressions send exact gradients", "Set secureAggregation.perturbation=on");

        if (policy.MaxEpsilon is not null && plan.Guarantee is not null && protocol.NeedsSums)
            yield return new("privacy.epsilon: the study sends exact sums to scale its inputs, which no guarantee covers",
                "Propose the study again with this version of Lamella, which leaves these sums out.");

        var allowed = Math.Min(policy.MaxEpsilon ?? policy.Budget, policy.Budget);
        if (plan.Guarantee is { } privacy ? privacy.Epsilon > allowed : policy.MaxEpsilon is not null)
            yield return new($"privacy.{(allowed < policy.Budget || plan.Guarantee is null ? "epsilon" : "budget")}: the study has "
                + $"{(plan.Guarantee is null ? "no differential privacy" : $"epsilon {plan.Guarantee.Epsilon:0.##}")}; the maximum is "
                + $"epsilon {allowed:0.##}", $"Set 'privacy={{epsilon: {allowed:0.##}}}'");
    }
}
