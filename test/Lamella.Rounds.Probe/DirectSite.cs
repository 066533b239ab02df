namespace Lamella.Rounds.Probe;

/// <summary>
/// A site of a <see cref="DirectFederation"/>: the production agent on its own copy of the ledger and outbox, in a folder.
/// </summary>
internal sealed class DirectSite : ICoordinatorConnection, IDisposable
{
    private readonly SiteId site;
    private readonly int samples;
    private readonly DirectFederation federation;
    private readonly ITrainer trainer;
    private readonly DurableWrites writes;
    private readonly CountedEventStore copy;
    private readonly SiteAgent agent;
    private readonly SiteMasks masks;
    private readonly UpdateStore updates;

    public DirectSite(SiteId site, int samples, string folder, DirectFederation federation, ITrainer trainer, DurableWrites writes)
    {
        (this.site, this.samples, this.federation, this.trainer, this.writes) = (site, samples, federation, trainer, writes);
        copy = new CountedEventStore(new SqliteEventStore(Path.Combine(folder, "ledger.db")), writes);
        masks = new SiteMasks(site, new MaskFiles(new SiteFolder(folder)));
        updates = new UpdateStore(new SiteFolder(folder));
        agent = new SiteAgent(new SiteAgentDependencies
        {
            Site = site,
            Signer = SimulatedSignatures.SignerOf(site.Value),
            Coordinator = LedgerOwner.Of(SimulatedSignatures.Scheme, SimulatedSignatures.SignerOf("coordinator")),
            LedgerStore = copy,
            Outbox = new CountedOutbox(new FileOutbox(Path.Combine(folder, "outbox")), writes),
            Masks = masks,
            Connection = this,
            Time = TimeProvider.System,
        })
        {
            OnAssigned = Assign,
        };
    }

    public Head Head => agent.Head;

    public void Receive(IReadOnlyList<LedgerEntry> entries)
    {
        agent.Receive(entries);
        if (agent.StopReason is { } stopped)
            throw stopped;
    }

    /// <summary>Approves the study, if it has not.</summary>
    public void Begin(string study, string purpose, ImmutableArray<string> metrics)
    {
        if (!agent.View.Studies[study].Answers.ContainsKey(site))
            agent.Approve(study, purpose, metrics, purpose, purpose, null, samples, samples);
        agent.Tick();
    }

    private void Assign(SiteOrder? assigned) => federation.Post(() =>
    {
        if (assigned is not RoundOrder order)
            throw new InvalidOperationException("Nobody stops work here.");
        using var model = federation.Blobs.OpenRead(order.ModelSha256);
        var (made, path) = trainer.Train(order, model);
        writes.Written();
        var study = agent.View.StudyOf(order.Run);
        var strategy = study.Plan[order.Run.Strategy].Strategy;
        using var plain = File.OpenRead(path);
        var masked = new UpdateMasker(masks, write => updates.Save(order.Run, write), order, study, strategy, data: "").Import(made, plain);
        writes.Written();
        agent.Complete(order, masked!);
    });

    public void Send(SiteReport report) => federation.Post(() => federation.Coordinator.Receive(report));

    public void Send(SignedStatement statement) => federation.Post(() =>
    {
        var update = statement.Statement as UpdateSubmitted;
        if (update is not null && !federation.Blobs.Contains(update.Update))
            Upload(update);
        var reply = federation.Coordinator.Receive(site, statement.Body.AsMemory(), statement.Signature.AsMemory());
        if (reply.Kind == StatementReplyKind.Rejected)
            throw new InvalidOperationException(reply.Reason);
        if (update is not null)
            federation.Incoming.Remove(update.Update);
    });

    public void Dispose()
    {
        trainer.Dispose();
        agent.CommitCopy();
        copy.Dispose();
    }

    private void Upload(UpdateSubmitted update)
    {
        federation.Incoming.Add(update.Update);
        using var writer = federation.Blobs.Create();
        using (var file = File.OpenRead(updates.Find(update.Run, update.Update)!))
            file.CopyTo(writer);
        writer.Commit();
    }
}
