using static Lamella.Protocols.PolicyObjections;

namespace Lamella.Protocols;

/// <summary>Compares a study's masks, perturbation and noise with what a policy demands.</summary>
internal static class PrivacyLimits
{
    public static IEnumerable<Objection> Of(SitePolicy policy, StudyProtocol protocol)
    {
        var plan = protocol.Plan;
        if (plan.Sum.MinSites < policy.MinSites)
            yield return new(CheckMin("updates.minimumSites", "a sum may include", plan.Sum.MinSites, policy.MinSites, "sites"),
                protocol.MainSites.Length < policy.MinSites ? "Add training hospitals, or remove this one from 'sites'."
                : $"Set quorum.sites={policy.MinSites}");
        if (policy is { MinSites: > 1, AllowsExactSums: false } && plan.ExactGradients > 0)
            yield return new("updates.exactSums: the study's regressions send exact gradients", "Set secureAggregation.perturbation=on");

        foreach (var objection in OfEpsilon(policy, protocol))
            yield return objection;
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

        var key = allowed < policy.Budget ? "privacy.epsilon" : "privacy.budget";
        if (privacy.Epsilon > allowed)
            yield return new($"{key}: the study has epsilon {privacy.Epsilon:0.##}; {maximum}", remedy);
    }
}
