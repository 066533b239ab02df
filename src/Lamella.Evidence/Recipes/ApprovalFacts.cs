namespace Lamella.Evidence;

/// <summary>What a hospital knows about its own part when a data steward signs.</summary>
/// <param name="Metrics">Those that the approval allows.</param>
internal sealed record ApprovalFacts(SiteId Site, ImmutableArray<string> Metrics, HospitalTrial Trial, HospitalSituation Situation)
{
    /// <summary>Gets the range of training patients that the approval states.</summary>
    public required (long Least, long Most) Reported { get; init; }

    public required bool HasWithdrawals { get; init; }

    /// <summary>Gets whether the policy's minimum of patients is reached only with those of the other hospitals.</summary>
    public required bool ReliesOnOthers { get; init; }
}

/// <summary>What a check with a hospital's own data has found.</summary>
/// <param name="MinPatients">The training patients of its smallest split; 0 if it only tests.</param>
internal sealed record HospitalTrial(long MinPatients, UpdateLeak? Leak, MembershipRisk? Membership);

/// <param name="IsGrave">Whether a trial attack on this hospital's own data has succeeded.</param>
internal sealed record MainRisk(string Words, bool IsGrave = false)
{
    /// <summary>Gets whether differential privacy could lower this risk, in sentences; null if that is no question.</summary>
    public string? Alternative { get; init; }
}
