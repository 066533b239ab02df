namespace Lamella.Site;

/// <summary>Schedules training orders, one at a time. Studies take turns; failed orders are repeated later.</summary>
/// <param name="assign">Called with the order to start, and with null to stop it.</param>
internal sealed class TrainingScheduler(SiteId site, IWorkPolicy? policy, Action<SiteOrder?> assign)
{
    private readonly FairQueue queue = new();
    private int edition;

    /// <inheritdoc cref="SiteAgentDependencies.AmendOrder"/>
    public Func<RoundOrder, RoundOrder> AmendOrder { get; init; } = order => order;

    public RetrySchedule Retries { get; } = new();

    /// <summary>Gets the current order with its finished and total steps; null for none.</summary>
    public (RoundOrder Order, long Step, long Steps)? Current { get; private set; }

    /// <summary>Stops an order that is no longer useful, and gets the one to start; null for none.</summary>
    /// <param name="now">The site's own clock, milliseconds since 1970 UTC.</param>
    public RoundOrder? ChooseNext(FederationState view, bool mayBegin, long now)
    {
        // A changed policy takes effect at once, also for waiting orders.
        if (policy?.Version is { } known && known != edition)
        {
            edition = known;
            Retries.Clear();
        }

        if (Current is { } current && !SiteRules.IsStillUseful(view, current.Order, site, now))
            Stop();
        if (Current is not null || !mayBegin)
            return null;
        var readyOrders = SiteRules.GetRoundOrders(view, site, now).Where(CanStart).Select(AmendOrder);
        return queue.TakeNext(readyOrders, order => order.Run.ProtocolSha256);

        bool CanStart(RoundOrder order) => Retries.CanRetry(order.Run, order.Round, now)
            && (policy is null || (!policy.HasEnded(view.StudyOf(order.Run)) && policy.CanTrain(view.StudyOf(order.Run), order.Run)));
    }

    public void Start(RoundOrder order)
    {
        Current = (order, 0, 0);
        assign(order);
    }

    /// <summary>Records the progress of the current order; returns false for another one.</summary>
    public bool RecordProgress(RoundOrder order, long step, long steps)
    {
        if (Current?.Order != order)
            return false;
        Current = (order, step, steps);
        return true;
    }

    /// <summary>Ends the current order; returns false for another one.</summary>
    public bool Complete(RoundOrder order)
    {
        if (Current?.Order != order)
            return false;
        Current = null;
        return true;
    }

    /// <summary>Stops the current order.</summary>
    public void Stop()
    {
        if (Current is not null)
            assign(null);
        Current = null;
    }
}
