namespace Lamella.Site;

/// <summary>Tells the coordinator how far the site's ledger and its training have come.</summary>
internal sealed class Heartbeats(SiteAgentDependencies setup, LedgerCopy copy, TrainingScheduler training)
{
    /// <summary>Time between two progress reports of an order, in milliseconds. The first report is sent at once.</summary>
    private const long ProgressPause = 1000;

    private long sent;
    private (RunId, int)? sentOf;

    public void Send()
    {
        var work = training.Current is var (order, step, steps) ? new WorkProgress(order.Run, order.Round, step, steps) : null;
        (sent, sentOf) = (setup.Now(), work is { Step: > 0 } ? (work.Run, work.Round) : null);
        setup.Connection.Send(new SiteReport(setup.Site, copy.State.Head, work));
    }

    /// <summary>Reports an order's progress, unless it was just reported.</summary>
    public void SendProgress(RoundOrder order)
    {
        if (sentOf != (order.Run, order.Round) || setup.Now() >= sent + ProgressPause)
            Send();
    }
}
