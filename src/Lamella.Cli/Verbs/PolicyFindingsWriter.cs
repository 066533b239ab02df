namespace Lamella.Cli;

/// <summary>Tells a researcher whether a coordinator and hospitals with a given policy would accept a study.</summary>
internal static class PolicyFindingsWriter
{
    /// <summary>Writes the answer, with a remedy for each refusal.</summary>
    /// <param name="policyFile">The policy's file; null for the starting policy.</param>
    public static void Write(PolicyFindings found, StudyProtocol protocol, IReadOnlyList<SiteCheckResult> sites, string? policyFile,
        TextWriter output)
    {
        var refusals = found.Refusals;
        var isStarting = policyFile is null or DefaultPolicy.Name;
        var name = isStarting ? "the starting policy" : $"the policy {policyFile}";
        var verdict = refusals.Count > 0 ? $"{(found.IsBinding ? "REFUSED" : "WARNING")}: hospitals under {name} cannot run this study."
            : sites.Count == 0 ? $"Hospitals under {name} allow this protocol. To check their patients too, add --data FOLDER."
            : sites.Any(s => s.Fault is not null) ? $"Hospitals under {name} allow this protocol, but its data have errors."
            : $"Hospitals under {name} can run this study.";
        if (isStarting && PrivacyLimits.NeedsAgreement(protocol))
            verdict += " This check assumes that they have recorded the consortium's agreement, which real hospitals need for it.";
        output.WriteLine(verdict);
        foreach (var refusal in refusals)
            output.WriteLine($"  {refusal.Reason}\n    {refusal.Remedy}");
        if (found.LeavesNoTraining)
            output.WriteLine($"  No hospital would be left to train: {DescribeWaysToTrain(protocol)}");
        if (refusals.Count > 0)
            output.WriteLine(
                "  Try a setting with --set, or write it into the protocol. To only simulate the study, write: runs: simulated");
        if (!protocol.IsEvaluation && protocol.MainSites.Length == 1)
            output.WriteLine("  Only one hospital trains, so the study cannot say whether training together helps.");
        if (found.SimulatedOnly.Count > 0)
            output.WriteLine($"  Only a simulation trains: {string.Join(", ", found.SimulatedOnly)}.");
        foreach (var metric in found.ForbiddenMetrics)
            output.WriteLine($"  A hospital sends {metric} only if it adds this to its policy; otherwise it approves --without {metric}.");
    }

    private static string DescribeWaysToTrain(StudyProtocol protocol) => protocol.Plan.PerturbsGradients
        ? "add patients. Among three hospitals or more, a policy can admit small ones with updates.minimumOwnPatients."
        : "lower split.testShare, train fewer models, or add patients.";
}
