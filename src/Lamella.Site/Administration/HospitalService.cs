namespace Lamella.Site;

/// <summary>Shows and changes in the console what holds for all studies: policy, budget, withdrawals and the egress log.</summary>
internal sealed class HospitalService(SiteFolder folder, SitePolicies policies)
{
    private readonly Lock editing = new();

    /// <summary>Gets the policy's text, also if it is invalid.</summary>
    public string ReadPolicy() => File.Exists(folder.Policy) ? File.ReadAllText(folder.Policy) : "";

    /// <summary>Replaces the policy.</summary>
    /// <exception cref="LamellaException">The text is invalid, the file has changed meanwhile, or the change is forbidden.</exception>
    public bool ReplacePolicy(PolicyChange change)
    {
        lock (editing)
        {
            var policy = PolicyReader.ParseOrThrow(change.Text, SiteFolder.PolicyName);
            if (!policy.Archives.All(archive => policies.ListArchives().Any(archive.IsSameAs)))
                throw new LamellaException(ErrorCodes.PolicyRefused, "The console cannot add or change an archive.",
                    $"Keep 'archives' as it is, or ask the administrator of this machine to edit {SiteFolder.PolicyName}.");
            if (policy.AllowsUnconfinedWork && !policies.AllowsUnconfinedWork())
                throw new LamellaException(ErrorCodes.PolicyRefused, "The console cannot switch the sandbox off.",
                    $"Keep 'confinement: required', or ask the administrator of this machine to edit {SiteFolder.PolicyName}.");
            if (change.Before != PolicyChange.HashOf(ReadPolicy()))
                throw new LamellaException(ErrorCodes.RequestRefused, "The policy has changed since you opened it. Nothing was saved.",
                    "Note what you entered, open the page again, and repeat your change.");
            DurableFile.ReplaceText(folder.Policy, change.Text);
            return true;
        }
    }

    /// <exception cref="LamellaException">The policy is invalid.</exception>
    public PatientProtection ShowProtection() =>
        new(new PrivacyBudget(folder).GetSpent(), policies.Read().Budget, policies.Read().GetDemandedEpsilon(),
        [.. new CohortStore(folder).List().SelectMany(cohort => cohort.Exclusions).DistinctBy(e => e.Patient).OrderByDescending(e => e.At)
            .Select(e => new PastWithdrawal(e.At, e.By))]);

    /// <summary>Reads the egress log's last lines before an index, newest first, without verifying their chain.</summary>
    public List<EgressRecord> ReadEgress(int before, int most)
    {
        var lines = EgressLog.ReadLines(folder.EgressLog).Take(before).TakeLast(most);
        return [.. lines.Select(EgressRecord.Parse).OfType<EgressRecord>().Reverse()];
    }
}

/// <summary>Requests a new policy.</summary>
/// <param name="Before">The hash of the text that the person has edited.</param>
internal sealed record PolicyChange(string Text, string Before)
{
    public static string HashOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}

/// <summary>Requests the exclusion of a patient from all cohorts.</summary>
internal sealed record Withdrawal(string Patient, string By, string Reason);

/// <summary>Describes a withdrawal without its patient.</summary>
internal sealed record PastWithdrawal(DateTimeOffset At, string By);

/// <summary>Describes the privacy budget and the withdrawals.</summary>
/// <param name="Spent">The highest epsilon that a patient has spent.</param>
/// <param name="Demanded">The epsilon that the policy demands of every study; null for none.</param>
internal sealed record PatientProtection(double Spent, double Budget, double? Demanded, IReadOnlyList<PastWithdrawal> Withdrawals);
