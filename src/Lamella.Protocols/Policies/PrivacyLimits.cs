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
                $"Add a third training hospital or differential privacy, or work without masks: set {RemoveMasks(protocol)}");
        if (policy is { MinSites: > 1, AllowsExactSums: false } && isMasked && plan.ExactGradients > 0)
            yield return new("updates.exactSums: the study's regressions send exact gradients", "Set secureAggregation.perturbation=on");

        foreach (var objection in OfEpsilon(policy, protocol))
            yield return objection;
    }

    /// <summary>Gets the settings that take away the masks, and all that needs them.</summary>
    private static string RemoveMasks(StudyProtocol protocol)
    {
        List<string> settings = ["'secureAggregation=~'"];
        if (protocol.Analyses is not null)
        {
            if (protocol.Task is not (BinaryTask or SurvivalTask))
                settings.Add("'analyses=~'");
            settings.Add("'seeds=[1, 2, 3, 4, 5]'");
        }

        if (protocol.Primary == StudyModels.ByResult)
            settings.Add($"primary={protocol.ChoosePrimary(_ => null)}");
        foreach (var method in protocol.Plan.Methods.Where(method => method.ChoosesRidge))
        {
            var strategy = protocol.Models is null ? $"strategies.{method.Name}" : $"models.{method.Name}.strategy";
            settings.Add($"'{strategy}.chooseRidge=~'");
        }

        if (protocol.Split is CrossValidation)
            settings.Add("'split={kind: seeded, testShare: 0.3}'");
        if (!protocol.Inputs.Clinical.IsEmpty)
            settings.Add($"inputs.smallestGroup={InputSpec.UsualSmallestGroup}");
        return string.Join(' ', settings);
    }

    private static IEnumerable<Objection> OfEpsilon(SitePolicy policy, StudyProtocol protocol)
    {
        var allowed = Math.Min(policy.MaxEpsilon ?? policy.Budget, policy.Budget);
        var maximum = $"the maximum is epsilon {allowed:0.##}";
        var remedy = $"Set 'privacy={{epsilon: {allowed:0.##}}}'";
        if (protocol.Plan.Guarantee is not { } privacy)
        {
            if (policy.MaxEpsilon is not null)
                yield return new($"privacy.epsilon: the study has no differential privacy; {maximum}", remedy);
            yield break;
        }

        if (policy.MaxEpsilon is not null && protocol.NeedsSums)
        {
            yield return new("privacy.epsilon: the study sends exact sums to scale its inputs, which no guarantee covers",
                "Propose the study again with this version of Lamella, which leaves these sums out.");
        }

        var key = allowed < policy.Budget ? "privacy.epsilon" : "privacy.budget";
        if (privacy.Epsilon > allowed)
            yield return new($"{key}: the study has epsilon {privacy.Epsilon:0.##}; {maximum}", remedy);
    }
}
