namespace Lamella.Site;

/// <summary>Decides when a study's data may be deleted at a site; pure functions.</summary>
internal static class PurgeRules
{
    /// <summary>Gets the reason why a study has not ended at a site; null when it has.</summary>
    /// <param name="view">The state of the federation, including the site's unsent statements.</param>
    /// <param name="now">The site's own clock, milliseconds since 1970 UTC.</param>
    public static string? GetBlockingReason(FederationState view, StudyState study, SiteId site, long now)
    {
        if (study.IsRetired || study.Cancellation is not null || view.Sites.GetValueOrDefault(site) is { IsRemoved: true }
            || study.Answers.GetValueOrDefault(site) is StudyRefused or ApprovalRevoked)
            return null;
        if (view.StatusOf(study).IsOpen())
            return study.Answers.ContainsKey(site) ? "its runs have not ended, and this site's approval is still valid"
                : "it has not ended, and this site has not answered it";
        if (study.Runs.Length < study.Protocol.Strategies.Length * study.Protocol.Seeds.Length)
            return "some runs of its protocol are not queued yet";
        var due = SiteRules.GetScoreOrders(view, site, now).Count(o => o.Run.ProtocolSha256 == study.Study);
        if (due > 0)
            return $"this site has not scored the models of {due} runs yet";
        var isAwaiting = OwnModelRules.FindRun(view, study) is { } run && OwnModelRules.ListAwaited(view, study, run, now).Count > 0;
        return isAwaiting ? "another hospital's own model has yet to arrive" : null;
    }

    /// <summary>Gets whether the policy's retention time of a study is over.</summary>
    /// <param name="days">The policy's retention time in days; null for unlimited.</param>
    /// <param name="ended">When the study ended for the site, milliseconds since 1970 UTC; null if the ledger contains no end.</param>
    public static bool IsDue(int? days, long? ended, DateTimeOffset now) =>
        days is { } kept && ended is { } end && now >= DateTimeOffset.FromUnixTimeMilliseconds(end).AddDays(kept);
}
