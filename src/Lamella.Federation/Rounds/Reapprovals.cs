namespace Lamella.Federation;

/// <summary>
/// Holds a study while its hospitals approve it again. A new key of one hospital ends the approvals of all, although nobody has said no.
/// </summary>
internal static class Reapprovals
{
    /// <summary>Who revokes an approval after a partner's key has changed.</summary>
    public const string Revoker = "the site's program";

    /// <summary>Gets whether an answer is the revocation that a site makes by itself.</summary>
    public static bool IsAutomatic(SiteStatement? answer) => answer is ApprovalRevoked { RevokedBy: Revoker };

    /// <summary>Gets whether a site's approval of an open study has lapsed, and the site can still take part.</summary>
    public static bool IsDue(FederationState state, StudyState study, SiteId site) => study.Lapsed.Contains(site)
        && !state.Sites[site].IsRemoved && study.Runs.Any(state.OpenRuns.Contains);

    /// <summary>Says to people why a site does not work for a study; null if it does. An ended study needs no new approval.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? DescribeAbsence(FederationState state, StudyState study, SiteId site, long time)
    {
        var member = state.Sites.GetValueOrDefault(site);
        var why = study.IsRetired ? study.GetMissingApprovalReason(member, time) : study.GetBlockingReason(member, time);
        var hasLapsed = why is not null && study.Lapsed.Contains(site) && !member!.IsRemoved;
        return hasLapsed && !state.StatusOf(study).IsOpen() ? $"had approved it until {study.KeyChange!.Site} got a new key" : why;
    }

    /// <summary>Applies a site's new key to a study.</summary>
    /// <param name="index">The entry that enrols the key.</param>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static StudyState Replace(StudyState study, SiteId site, long index, long time) =>
        study.Protocol.Sites.All(s => s.Id != site) ? study : study with
        {
            Answers = study.Answers.Remove(site),
            KeyChange = new KeyChange(site, index, time, study.Attempt?.Number),
            Lapsed = study.Lapsed.Union(study.Answers.Where(a => a.Value is StudyApproved).Select(a => a.Key)),
        };

    /// <summary>Applies an answer. An approval that was signed without knowing the new key lapses like the earlier ones.</summary>
    public static StudyState Answer(StudyState study, SiteStatement answer) => study with
    {
        Answers = study.Answers.SetItem(answer.Site, answer),
        ChangeRequests = study.ChangeRequests.Remove(answer.Site),
        Lapsed = study.KeyChange is { } change
            && (IsAutomatic(answer) || (answer is StudyApproved && answer.Site != change.Site && answer.Seen.Index < change.Index))
            ? study.Lapsed.Add(answer.Site) : study.Lapsed.Remove(answer.Site),
    };

    /// <summary>
    /// Describes whose new approval a run waits for; null if it does not wait. It waits as long as it needs them for its quorum. It
    /// also waits for the others until the deadline, because a hospital that an attempt leaves out cannot return.
    /// </summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? DescribeWait(FederationState state, RunState run, long time)
    {
        var study = state.StudyOf(run.Run);
        if (study.Lapsed.IsEmpty)
            return null;

        bool IsAsked(SiteId site) => study.Attempt?.Sites.ContainsKey(site) ?? true;
        var awaited = study.SummingSites.Where(s => IsDue(state, study, s) && IsAsked(s)).ToList();
        ImmutableArray<SiteId> ready = [.. AttemptRules.GetAbleSites(state, study, time).Except(awaited).Where(IsAsked)];
        if (awaited.Count == 0 || AttemptRules.GetShortfall(study, [.. ready, .. awaited], time) is not null)
            return null;

        var wait = $"waits for {AttemptRules.Names(awaited)} to approve again, because {study.KeyChange!.Describe()}";
        var deadline = AttemptRules.DeadlineOf(study, study.KeyChange.Time);
        return AttemptRules.GetShortfall(study, ready, time) is not null ? wait
            : time < deadline ? $"{wait}; continues without them on {AttemptRules.Date(deadline)}" : null;
    }
}

/// <summary>The last time that a hospital of a study joined with a new key.</summary>
/// <param name="Index">The entry that enrols the key.</param>
/// <param name="Time">Milliseconds since 1970 UTC.</param>
/// <param name="Attempt">The attempt that it ends; null for none.</param>
internal sealed record KeyChange(SiteId Site, long Index, long Time, int? Attempt)
{
    public string Describe() => $"{Site} has joined with a new key";
}
