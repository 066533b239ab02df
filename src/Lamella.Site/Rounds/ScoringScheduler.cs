namespace Lamella.Site;

/// <summary>Schedules scoring orders, one at a time. Training comes first; failed orders are repeated later.</summary>
/// <param name="scores">Whether this site scores models.</param>
/// <param name="assign">Called with the order to start, and with null to stop it.</param>
internal sealed class ScoringScheduler(bool scores, SiteId site, IWorkPolicy? policy, Action<SiteOrder?> assign)
{
    /// <summary>Scoring starts only after this pause of training, in milliseconds, so that the next round need not stop it.</summary>
    private const long TrainingPause = 60_000;

    private readonly RetrySchedule retries = new();
    private long? trained;
    private ScoreOrder? current;

    /// <summary>Starts the next order unless the site is training, and stops orders that are no longer requested.</summary>
    /// <param name="now">The site's own clock, milliseconds since 1970 UTC.</param>
    public void Advance(FederationState view, bool isTraining, long now)
    {
        if (!scores)
            return;
        var asked = SiteRules.GetScoreOrders(view, site, now).RemoveAll(o => policy?.HasEnded(view.StudyOf(o.Run)) is true);
        if (isTraining || !asked.Any(o => o.Run == current?.Run))
            Stop();
        if (isTraining)
            trained = now;
        if (isTraining || current is not null || (now < trained + TrainingPause && CanTrainSoon(view, now)))
            return;
        current = asked.FirstOrDefault(o => retries.CanRetry(o.Run, 0, now) && policy?.CanScore(view.StudyOf(o.Run), o.Run) is not false);
        if (current is not null)
            assign(current);
    }

    private bool CanTrainSoon(FederationState view, long now) =>
        view.OpenRuns.Any(run => view.StudyOf(run).GetBlockingReason(view.Sites.GetValueOrDefault(site), now) is null);

    /// <summary>Stops the current order.</summary>
    public void Stop()
    {
        if (current is not null)
            assign(null);
        current = null;
    }

    /// <summary>Ends the current order; returns false for another one.</summary>
    public bool Complete(ScoreOrder order)
    {
        if (current != order)
            return false;
        current = null;
        return true;
    }

    /// <summary>Records that scoring a run failed, or that its scores were rejected.</summary>
    public void RecordFailure(RunId run, long now) => retries.RecordFailure(run, 0, now);
}
