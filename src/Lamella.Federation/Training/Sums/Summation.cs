namespace Lamella.Federation;

/// <summary>How the updates of a study are summed.</summary>
/// <param name="IsMasked">Whether rounds take place in attempts, and only the sum over an attempt's hospitals can be read.</param>
/// <param name="MinSites">The fewest hospitals that a sum can include.</param>
/// <param name="Attempts">The number of attempts that one approval covers.</param>
/// <param name="Deadline">How long an absent hospital is waited for before an attempt begins without it.</param>
internal sealed record Summation(bool IsMasked, int MinSites, int Attempts, TimeSpan Deadline)
{
    /// <summary>Gets whether masks hide a hospital; those of a single one hide nothing.</summary>
    public bool HidesHospitals => MinSites > 1;

    public static Summation Of(StudyProtocol study)
    {
        if (study.SecureAggregation is not { } masks)
            return new(false, MinSites: 1, Attempts: 0, TimeSpan.Zero);

        var hiding = Math.Min(SecureAggregationSpec.UsualMinSites, study.MainSites.Length);
        var minSites = Math.Max(Quorum.GetRequiredSites(study), hiding);
        var deadline = TimeSpan.FromHours(Math.Clamp(masks.DeadlineHours, 0, MaskRequirements.MaxDeadlineHours));

        // A new attempt repeats rounds, which would spend more than the epsilon that a steward has signed.
        var attempts = study.Privacy is null ? masks.Attempts : 1;
        return new(true, minSites, attempts, deadline);
    }
}
