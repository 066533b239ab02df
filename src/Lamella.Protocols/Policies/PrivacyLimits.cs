using static Lamella.Protocols.PolicyObjections;

namespace Lamella.Protocols;

/// <summary>Compares a study's masks, perturbation and noise with what a policy demands.</summary>
internal static class PrivacyLimits
{
    /// <summary>What researchers read about a study that <see cref="NeedsAgreement"/>.</summary>
    public const string AgreementNeeded = "Real hospitals approve it only if their data stewards have recorded the consortium's agreement.";

    public static IEnumerable<Objection> OfMasks(SitePolicy policy, StudyProtocol protocol)
    {
        var plan = protocol.Plan;
        if (plan.Sum.MinSites < policy.MinSites)
            yield return new(CheckMin("updates.minimumSites", "a sum may include", plan.Sum.MinSites, policy.MinSites, "sites"),
                protocol.MainSites.Length < policy.MinSites ? "Add training hospitals, or remove this one from 'sites'."
                : $"Set quorum.sites={policy.MinSites}");
        if (policy is { MinSites: > 1, AllowsExactSums: false } && plan.ExactGradients > 0)
            yield return new("updates.exactSums: the study's regressions send exact gradients", "Set secureAggregation.perturbation=on");
    }

    /// <summary>Gets whether the starting policy refuses a study or validation until it records an agreement.</summary>
    public static bool NeedsAgreement(StudyProtocol protocol) =>
        protocol.Sites.Any(site => LacksAgreement(StartingPolicy.Value, protocol, site.Id));

    /// <summary>Gets whether a study has less differential privacy than a policy demands.</summary>
    public static bool LacksAgreement(SitePolicy policy, StudyProtocol protocol, SiteId site)
    {
        var epsilon = protocol.Plan.FindGuarantee(site)?.Epsilon ?? double.PositiveInfinity;
        return epsilon > policy.GetDemandedEpsilon();
    }

    /// <summary>Finds the objection to a study's epsilon, or to its lack of one; null for none.</summary>
    public static Objection? OfEpsilon(SitePolicy policy, StudyProtocol protocol, SiteId site)
    {
        var demanded = policy.GetDemandedEpsilon();
        var allowed = Math.Min(demanded ?? policy.Budget, policy.Budget);
        var isTester = protocol.Privacy is null && protocol.Plan.Groups.HeldOut.Contains(PatientGroup.External)
            && protocol.Plan.Groups.ListSites(PatientGroup.External).Contains(site);
        var setting = $"Set '{(isTester ? "externalPrivacy" : "privacy")}={{epsilon: {allowed:0.##}}}'";
        if (protocol.Plan.FindGuarantee(site) is { } privacy)
        {
            if (privacy.Epsilon <= allowed)
                return null;
            var key = allowed < policy.Budget ? "privacy.epsilon" : "privacy.budget";
            return new($"{key}: the study has epsilon {privacy.Epsilon:0.##}; the maximum is epsilon {allowed:0.##}", setting);
        }

        if (demanded is null)
            return null;
        const string Reason = "privacy.epsilon: the study has no differential privacy, and privacy.agreement records no agreement";
        const string Agree = "ask the hospitals to record the consortium's agreement";
        if (isTester)
            return new(Reason, $"{setting}, or {Agree}.");
        return new(Reason, $"{setting} with a dictionary from general knowledge, or {Agree}.");
    }
}
