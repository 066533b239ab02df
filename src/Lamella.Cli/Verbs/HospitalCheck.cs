namespace Lamella.Cli;

/// <summary>Tells a researcher whether a coordinator and hospitals with a given policy would accept a study.</summary>
/// <param name="policy">The hospitals' policy.</param>
/// <param name="name">The policy's name for people.</param>
/// <param name="isBinding">Whether a refusal fails the check; otherwise the study may be meant only for simulation.</param>
internal sealed class HospitalCheck(SitePolicy policy, string name, bool isBinding)
{
    /// <summary>Creates the check that a protocol's file and the option <c>--policy</c> ask for; null if they ask for none.</summary>
    public static HospitalCheck? For(ProtocolReading reading, string? policyFile) =>
        policyFile is not null ? new(PolicyReader.ReadOrThrow(policyFile), $"the policy {policyFile}", isBinding: true)
        : reading.IsDeployed is false ? null
        : new(DefaultPolicy.Starting, "the starting policy", reading.IsDeployed is true);

    /// <summary>Writes the answer, with a remedy for each refusal; returns whether the check passes.</summary>
    public bool Write(StudyProtocol protocol, IReadOnlyList<SiteCheckResult> sites, TextWriter output)
    {
        List<PolicyObjection> refusals =
        [
            .. Capability.Refused(protocol).Select(c => new PolicyObjection(c.Reason, c.Remedy!)),
            .. PolicyLimits.OfProtocol(policy, protocol),
            .. from site in sites.OrderByDescending(s => s.MinTrained)
               from objection in PolicyLimits.OfHospital(policy, protocol, site.Site.Id, site.MinTrained, site.Leak?.Rebuilt)
               select objection with { Reason = $"{site.Site.Id}: {objection.Reason}" },
        ];
        output.WriteLine(refusals.Count > 0 ? $"{(isBinding ? "REFUSED" : "WARNING")}: hospitals under {name} cannot run this study."
            : sites.Count == 0 ? $"Hospitals under {name} allow this protocol. To check their patients too, add --data FOLDER."
            : sites.Any(s => s.Fault is not null) ? $"Hospitals under {name} allow this protocol, but its data have errors."
            : $"Hospitals under {name} can run this study.");
        foreach (var refusal in refusals)
            output.WriteLine($"  {refusal.Reason}\n    {refusal.Remedy}");
        if (!protocol.IsEvaluation && protocol.MainSites.All(s => refusals.Exists(r => r.Remedy.Contains($"sites.{s}.role"))))
            output.WriteLine("  No hospital would be left to train: lower split.testShare, train fewer models, or add patients.");
        if (refusals.Count > 0)
            output.WriteLine(
                "  Try a setting with --set, or write it into the protocol. To only simulate the study, write: runs: simulated");
        if (!protocol.IsEvaluation && protocol.MainSites.Length == 1)
            output.WriteLine("  Only one hospital trains, so the study cannot say whether training together helps.");
        if (Capability.Skipped(protocol).Select(c => c.Key).ToList() is { Count: > 0 } skipped)
            output.WriteLine($"  Only a simulation trains: {string.Join(", ", skipped)}.");
        foreach (var metric in SiteMetrics.AskedBy(protocol).Except(SiteMetrics.NeededBy(protocol)).Except(policy.Metrics))
            output.WriteLine($"  A hospital sends {metric} only if it adds this to its policy; otherwise it approves --without {metric}.");
        return refusals.Count == 0 || !isBinding;
    }
}
