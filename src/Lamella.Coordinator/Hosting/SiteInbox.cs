namespace Lamella.Coordinator;

/// <summary>Passes what sites send to the coordinator.</summary>
internal sealed class SiteInbox(CoordinatorHost host, SiteConnections connections, StoppedSites stopped, ContactBook book)
    : ISiteInbox, IContactInbox
{
    private readonly Dictionary<SiteId, SiteReport> reported = [];

    public void OnConnected(ISiteStream stream, Head head)
    {
        if (connections.Add(stream))
            host.Inputs.Add(c => c.OnSiteConnected(stream.Site, head));
    }

    public void OnDisconnected(ISiteStream stream)
    {
        connections.Remove(stream);
        stopped.Forget(stream.Site);
    }

    public void OnRejected(SiteId site, LamellaException why) => connections.Refuse(site, why);

    /// <summary>Receives a report. Only the newest report of a site is queued, so frequent reports cannot fill the mailbox.</summary>
    public void Receive(SiteReport report)
    {
        stopped.Record(report, host.State.Head);
        lock (reported)
        {
            var waits = reported.ContainsKey(report.Site);
            reported[report.Site] = report;
            if (waits)
                return;
        }

        host.Inputs.Add(c =>
        {
            SiteReport newest;
            lock (reported)
            {
                newest = reported[report.Site];
                reported.Remove(report.Site);
            }

            c.Receive(newest);
        });
    }

    public void Receive(SiteId site, HospitalContacts contacts) => book.Replace(site, contacts);

    public Task<StatementReply> ReceiveAsync(SiteId site, ReadOnlyMemory<byte> body, ReadOnlyMemory<byte> signature) =>
        host.Inputs.AskAsync(c => c.Receive(site, body, signature));
}
