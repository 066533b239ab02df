namespace Lamella.Federation;

/// <summary>
/// Decides when an attempt of a study begins, and with whom. The quorum decides who is in it; afterwards every round needs all.
/// </summary>
internal static class AttemptRules
{
    /// <summary>
    /// How often one approval lets the list of sites become shorter: two sums over different lists reveal their difference.
    /// </summary>
    public const int MaxShortenings = 1;

    /// <summary>Gets the attempt that must begin now; null for none.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static AttemptOpened? DecideNext(FederationState state, StudyState study, long time)
    {
        if (study.Cancellation is not null)
            return null;
        var able = GetAbleSites(state, study, time).RemoveAll(study.Lapsed.Contains);
        if (study.AwaitsAttempt)
            return FindSilent(state, study).Count == 0 || time >= DeadlineOf(study, study.AnsweredAt) ? Open(able, "") : null;
        if (study.Attempt is not { } attempt)
            return null;

        var runs = state.OpenRuns.Where(r => r.ProtocolSha256 == study.Study).Select(state.RunOf)
            .Where(r => r.Phase is RunPhase.Collecting or RunPhase.Waiting && r.Masks!.Attempt == attempt.Number).ToList();
        var excluded = runs.SelectMany(r => r.CurrentRound!.Sites.Values)
            .Where(s => s.Stage == SiteStage.Excluded && attempt.Sites.ContainsKey(s.Site)).ToLookup(IsLeaving, s => s.Site);
        var gone = attempt.Sites.Keys.Except(able).Union(excluded[false]).ToList();
        if (gone.Count > 0)
            return Open([.. attempt.Sites.Keys.Except(gone)], $"{Names(gone)} "
                + (gone.TrueForAll(study.Lapsed.Contains) ? $"did not approve again after {study.KeyChange!.Site} got a new key"
                    : "can no longer take part"));
        if (study.KeyChange?.Attempt == attempt.Number)
            return Open([.. attempt.Sites.Keys], study.KeyChange.Describe());
        if (excluded[true].Any())
            return Open([.. attempt.Sites.Keys], $"{Names(excluded[true].Distinct())} cannot continue the attempt");
        var absent = runs.Select(r => FindAbsent(state, r)).Append(FindKeyless(study))
            .Where(wait => time >= wait.Deadline).SelectMany(wait => wait.Sites).Distinct().ToList();
        return absent.Count == 0 ? null : Open([.. attempt.Sites.Keys.Except(absent)], $"{Names(absent)} stayed away");

        AttemptOpened? Open(ImmutableArray<SiteId> sites, string reason) => GetShortfall(study, sites, time) is not null ? null
            : new AttemptOpened(study.Study, (study.Attempt?.Number ?? 0) + 1, sites, reason);
    }

    /// <summary>
    /// Gets the reason why the runs of a study fail before their next round: the attempt lacks the key of a site that may no longer take
    /// part, and too few sites remain for another. Null if they can continue.
    /// </summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? GetFailureReason(FederationState state, StudyState study, long time)
    {
        if (study.Attempt is not { HasAllKeys: false } attempt)
            return null;
        ImmutableArray<SiteId> able = [.. GetAbleSites(state, study, time).Where(attempt.Sites.ContainsKey)];
        var gone = FindKeyless(study).Sites.Except(able).Select(s => $"{s}: {study.GetBlockingReason(state.Sites[s], time)}").ToList();
        return gone.Count == 0 || GetShortfall(study, able, time) is not { } missing ? null
            : $"Attempt {attempt.Number} cannot reach its quorum ({missing}): {string.Join("; ", gone)}";
    }

    /// <summary>Gets the reason why a site's approval does not cover the current attempt; null if it does.</summary>
    public static string? GetUncoveredReason(StudyState study, SiteId site)
    {
        if (study.IsRetired || study.Attempt is not { } attempt || attempt.Keys.ContainsKey(site) || !attempt.Sites.ContainsKey(site))
            return null;
        var (use, covered) = (study.UseOf(site).Enter(attempt), study.Plan.Sum.Attempts);
        return use.Attempts > covered ? $"must approve again: its approval covers {Readable.Counted(covered, "attempt")}"
            : use.Shortenings > MaxShortenings ? "must approve again: its approval covers one attempt with fewer hospitals" : null;
    }

    /// <summary>Describes a study's attempt, and how many more the approvals of some sites cover; null without one.</summary>
    public static string? Describe(StudyState study, IEnumerable<SiteId> sites)
    {
        if (study.IsRetired || study.Attempt is not { } attempt)
            return null;
        var used = sites.Where(attempt.Sites.ContainsKey).Max(s => (int?)study.UseOf(s).Attempts + (attempt.Keys.ContainsKey(s) ? 0 : 1));
        var left = study.Plan.Sum.Attempts - used;
        var canLoseOne = attempt.Sites.Keys.Intersect(study.TrainingSites)
            .Any(lost => GetShortfall(study, [.. attempt.Sites.Remove(lost).Keys], attempt.OpenedAt) is null);
        var causes = canLoseOne ? "a withdrawal, a restore or a lost hospital" : "a withdrawal or a restore";
        return $"attempt {attempt.Number} with {Names(attempt.Sites.Keys)}"
            + (attempt.Reason.Length > 0 ? $", because {attempt.Reason}" : "")
            + (left is null ? "" : left < 0 ? "; the study needs a new approval"
                : $"; {causes} begins a new attempt, "
                    + (left == 0 ? "which needs a new approval" : $"and the approval covers {left} more"));
    }

    /// <summary>Describes whom a run waits for, and what happens when; null if no deadline applies.</summary>
    public static string? DescribeWait(FederationState state, RunState run, long time)
    {
        var study = state.StudyOf(run.Run);
        if (study.AwaitsAttempt)
        {
            var silent = FindSilent(state, study);
            return silent.Count == 0 || GetShortfall(study, GetAbleSites(state, study, time), time) is not null ? null
                : $"waits for the answer of {Names(silent)}; starts without it on {Date(DeadlineOf(study, study.AnsweredAt))}";
        }

        if (study.Attempt is not { } attempt)
            return null;
        var (absent, deadline) = attempt.HasAllKeys ? FindAbsent(state, run) : FindKeyless(study);
        if (absent.Count == 0)
            return null;
        var who = absent.Select(s => GetUncoveredReason(study, s) is { } reason ? $"{s} ({reason})" : s.Value);
        return $"attempt {attempt.Number} waits for {string.Join(", ", who)}; "
            + (GetShortfall(study, [.. attempt.Sites.Keys.Except(absent)], time) is not null ? "too few would be left without them"
                : $"on {Date(deadline)} a new attempt begins without {Names(absent)}");
    }

    /// <summary>Gets the sites that may take part.</summary>
    internal static ImmutableArray<SiteId> GetAbleSites(FederationState state, StudyState study, long time) =>
        [.. study.SummingSites.Where(s => study.GetBlockingReason(state.Sites.GetValueOrDefault(s), time) is null)];

    /// <summary>Gets what an attempt with these sites lacks; null if nothing.</summary>
    internal static string? GetShortfall(StudyState study, ImmutableArray<SiteId> sites, long time)
    {
        var needed = study.Plan.Sum.MinSites;
        // Hospitals that only test hide no update, so they do not count.
        sites = [.. sites.Where(study.Protocol.MainSites.Contains)];
        return sites.Length < needed ? $"{sites.Length} of at least {needed} sites" : Quorum.GetShortfall(study, sites, time);
    }

    /// <summary>Gets whether a site has left the attempt, and not the study.</summary>
    private static bool IsLeaving(SiteInRound site) => site.Reason.StartsWith(ErrorCodes.AttemptEnded, StringComparison.Ordinal);

    /// <summary>Finds the sites that have not answered and still can.</summary>
    private static List<SiteId> FindSilent(FederationState state, StudyState study) =>
        [.. study.SummingSites.Where(s => !study.Answers.ContainsKey(s) && state.Sites.GetValueOrDefault(s) is not { IsRemoved: true })];

    private static (List<SiteId> Sites, long Deadline) FindKeyless(StudyState study) =>
        ([.. study.Attempt!.Sites.Keys.Except(study.Attempt.Keys.Keys)], DeadlineOf(study, study.Attempt.OpenedAt));

    private static (List<SiteId> Sites, long Deadline) FindAbsent(FederationState state, RunState run) =>
        run.Phase != RunPhase.Waiting ? ([], 0) : (
            [.. run.CurrentRound!.Sites.Values.Where(s => s.Stage is SiteStage.Invited or SiteStage.Started or SiteStage.Failed)
                .Select(s => s.Site)],
            DeadlineOf(state.StudyOf(run.Run), run.CurrentRound.PublishedAt));

    internal static long DeadlineOf(StudyState study, long since) => since + (long)study.Plan.Sum.Deadline.TotalMilliseconds;

    internal static string Names(IEnumerable<SiteId> sites) => string.Join(", ", sites.Order());

    internal static string Date(long time) =>
        DateTimeOffset.FromUnixTimeMilliseconds(time).ToString("d MMM yyyy, HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
