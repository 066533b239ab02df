using Microsoft.Extensions.Logging.Abstractions;

namespace Lamella.Simulation;

/// <summary>A site of an <see cref="InProcessFederation"/>: a hospital's agent, policy, register and pipeline, in memory.</summary>
internal sealed class InProcessSite : ICoordinatorConnection, IAsyncDisposable
{
    private readonly SiteId site;
    private readonly InProcessFederation federation;
    private readonly ISimulatedWork work;
    private readonly SiteMemory memory;
    private readonly OrderRunner runner;

    /// <param name="policy">The hospital's policy; null allows everything.</param>
    public InProcessSite(SiteId site, InProcessFederation federation, ISimulatedWork work, IWorkPolicy? policy, TimeProvider time)
    {
        (this.site, this.federation, this.work) = (site, federation, work);
        memory = new SiteMemory(site);
        var masks = new SiteMasks(site, memory);
        var pipeline = new UpdatePipeline(new ReleaseRegister(SiteFolder.Locate(site.Value), memory), memory, masks)
        {
            Steps = federation.Steps,
            FindStrategy = federation.FindStrategy,
        };
        runner = new OrderRunner(pipeline,
            (order, _, stop) => Task.Run<IOrderWork>(() => new InProcessWork(site, order, federation.Blobs, work), stop),
            Post, OnEnded, NullLogger.Instance);
        Agent = new SiteAgent(new SiteAgentDependencies
        {
            Site = site,
            Signer = SimulatedSignatures.SignerOf(site.Value),
            Coordinator = LedgerOwner.Of(SimulatedSignatures.Scheme, SimulatedSignatures.SignerOf("coordinator")),
            LedgerStore = memory,
            Outbox = memory,
            ScoresModels = work.ScoresModels,
            Policy = policy,
            Masks = masks,
            AmendOrder = federation.AddPrimary,
            Connection = this,
            Time = time,
        });
        runner.Serve(Agent);
    }

    /// <summary>Gets the agent; use it only on the federation's thread.</summary>
    public SiteAgent Agent { get; }

    public void Send(SiteReport report) => federation.Post(() => federation.Coordinator.Receive(report));

    public void Send(SignedStatement statement) => federation.Post(() =>
    {
        var update = statement.Statement as UpdateSubmitted;
        if (update is not null && memory.Find(update) is { } content)
            federation.Upload(update.Update, content);
        memory.KeepUpdatesOf(Agent.View.OpenRuns);
        var reply = federation.Coordinator.Receive(site, statement.Body.AsMemory(), statement.Signature.AsMemory());
        if (update is not null && reply.Kind == StatementReplyKind.Accepted)
            federation.ReleaseBlob(update.Update);
        if (reply.Kind is StatementReplyKind.Rejected or StatementReplyKind.FileMissing)
            Fail(ErrorCodes.StatementInvalid, $"{reply.Kind}: {reply.Reason}", "This is a bug in Lamella. Please report it.");
    });

    /// <summary>Stops work, and waits for its end.</summary>
    public ValueTask DisposeAsync() => runner.DisposeAsync();

    /// <summary>Acts for the runner. A hospital would wait for its people when a result may not leave; a simulation stops.</summary>
    private void Post(Action<SiteAgent> act) => federation.Post(() =>
    {
        act(Agent);
        if (Agent.LastBlockedUpdate is { } blocked)
            Fail(blocked.Code, blocked.Fault,
                blocked.Code == ErrorCodes.PolicyRefused ? "Change the study, or the policy that --policy names." : blocked.Remedy);
    });

    /// <summary>Handles the end of an order. A run goes on without a site that gives up; what a hospital would repeat stops it.</summary>
    private void OnEnded(SiteOrder order, Exception? fault)
    {
        if (fault is null)
            return;
        if (order is RoundOrder && OrderRunner.ToFailure(fault).IsFinal)
            work.Failed(order.Run, site, fault.Message);
        else
            federation.Fail(fault);
    }

    private void Fail(string code, string fault, string remedy) => federation.Fail(new LamellaException(code, $"{site}: {fault}", remedy));
}
