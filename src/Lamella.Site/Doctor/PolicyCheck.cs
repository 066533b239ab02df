namespace Lamella.Site;

/// <summary>Checks that the hospital's policy exists, is valid, and has the limits and totals of the starting policy.</summary>
/// <param name="coordinator">The coordinator's address, host:port; null before joining.</param>
internal sealed class PolicyCheck(string path, string? coordinator) : IDoctorCheck
{
    internal const string CheckName = "policy";

    public string Name => CheckName;

    public string? Prerequisite => null;

    public Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        if (!File.Exists(path))
        {
            return Task.FromResult(coordinator is null
                ? new HealthFinding(Name, HealthVerdict.NotTried, "'site join' creates the policy.")
                : new HealthFinding(Name, HealthVerdict.Fail, "There is no policy, so all studies are forbidden.",
                    "Create one (docs/guides/steward/policy.md)."));
        }

        var policy = PolicyReader.ReadOrThrow(path);
        var finding = Judge(policy);
        return Task.FromResult(finding.Verdict == HealthVerdict.Pass ? AddMissing(policy, finding) : finding);
    }

    /// <summary>Judges a valid policy.</summary>
    internal static HealthFinding Judge(SitePolicy policy) =>
        policy.Studies.IsEmpty || policy.Purposes.IsEmpty || policy.Approvers.IsEmpty || policy.Accounts.IsEmpty
            || policy.Coordinators.IsEmpty
            ? new HealthFinding(CheckName, HealthVerdict.Warn, "The policy forbids all studies, because one of its lists is empty.")
                .With(new NextStep("Show the policy", "site policy"))
            : new(CheckName, HealthVerdict.Pass, "The policy is valid.");

    private HealthFinding AddMissing(SitePolicy policy, HealthFinding valid)
    {
        List<string> found = [], remedies = [];
        if (!policy.Metrics.Contains(SiteMetrics.Analyses))
        {
            found.Add($"The policy's metrics lack '{SiteMetrics.Analyses}', so this hospital can approve no study.");
            remedies.Add($"If the data steward allows these totals, replace 'metrics' in {path} by:\n"
                + MissingMetrics.FormatLine(policy, [SiteMetrics.Analyses]));
        }

        var limits = MissingLimits.Of(policy);
        if (limits.Count > 0)
        {
            found.Add($"The policy lacks privacy limits that new sites have: {string.Join(", ", limits.Select(m => m.Key))}.");
            remedies.Add($"Add these lines below 'updates:' in {path}; they apply at once, also to approved studies:"
                + string.Concat(limits.Select(m => $"\n  {m.Key}: {m.Value}")));
        }

        var notes = DescribeOtherMetrics(policy);
        if (found.Count == 0)
            return valid with { Found = string.Join(' ', notes.Prepend(valid.Found)) };
        return new HealthFinding(Name, HealthVerdict.Warn, string.Join(' ', found.Concat(notes)), string.Join('\n', remedies));
    }

    /// <summary>A steward may refuse these figures on purpose, so they get a note and no warning.</summary>
    private static IEnumerable<string> DescribeOtherMetrics(SitePolicy policy)
    {
        var missing = StartingPolicy.Value.Metrics.Remove(SiteMetrics.Analyses).Except(policy.Metrics).ToList();
        if (missing.Count == 0)
            yield break;

        yield return $"Note: new sites also allow {MissingMetrics.Describe(missing)}.";
        if (missing.Contains(SiteMetrics.ExactTotals))
            yield return $"Without '{SiteMetrics.ExactTotals}' here, this hospital can approve only studies with differential privacy.";
        yield return $"If the data steward agrees, add to the policy's metrics: {string.Join(", ", missing)}";
    }
}
