namespace Lamella.Federation;

/// <summary>How the updates of a study are summed. Rounds take place in attempts, and only the sum over an attempt can be read.</summary>
/// <param name="MinSites">The fewest hospitals that a sum can include.</param>
/// <param name="Attempts">The number of attempts that one approval covers.</param>
/// <param name="Deadline">How long an absent hospital is waited for before an attempt begins without it.</param>
internal sealed record Summation(int MinSites, int Attempts, TimeSpan Deadline)
{
    /// <summary>Gets whether masks hide a hospital; those of a single one hide nothing.</summary>
    public bool HidesHospitals => MinSites > 1;

    public static Summation Of(StudyProtocol study)
    {
        // The passport of a retired study may lack the key. Its model only predicts, so these values do not matter.
        var masks = study.SecureAggregation ?? new SecureAggregationSpec();
        var hiding = Math.Min(SecureAggregationSpec.UsualMinSites, study.MainSites.Length);
        var minSites = Math.Max(Quorum.GetRequiredSites(study), hiding);
        var deadline = TimeSpan.FromHours(Math.Clamp(masks.DeadlineHours, 0, MaskRequirements.MaxDeadlineHours));

        // A new attempt repeats rounds, which would spend more than the epsilon that a steward has signed.
        var hasGuarantee = study is { Privacy: not null } or { IsEvaluation: true, ExternalPrivacy: not null };
        var attempts = hasGuarantee ? 1 : masks.Attempts;
        return new(minSites, attempts, deadline);
    }
}
