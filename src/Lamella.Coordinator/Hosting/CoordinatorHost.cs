using Microsoft.Extensions.Hosting;

namespace Lamella.Coordinator;

/// <summary>
/// Runs the coordinator: one thread that makes all decisions, a timer, and the results of jobs. Everything that a restart needs is in the
/// ledger.
/// </summary>
internal sealed class CoordinatorHost : BackgroundService, IAsyncDisposable
{
    /// <summary>Name of the meter and of the source of spans, for exporters.</summary>
    public const string TelemetryName = CoordinatorMetrics.Name;

    /// <summary>Time between two checks for silent sites.</summary>
    private static readonly TimeSpan Beat = TimeSpan.FromSeconds(20);

    private readonly CoordinatorDependencies setup;
    private readonly BackgroundJobRunner jobs;
    private readonly ILedgerListener[] listeners;
    private readonly FederationCoordinator coordinator;
    private readonly Mailbox mailbox;
    private readonly PeriodicTimer beat;
    private readonly bool isReplayed;

    /// <summary>Opens the ledger and replays it.</summary>
    /// <param name="listeners">Receive every event of the ledger.</param>
    /// <param name="faults">Reports errors of background work.</param>
    public CoordinatorHost(CoordinatorDependencies setup, BackgroundJobRunner jobs, IEnumerable<ILedgerListener> listeners,
        CoordinatorFaults faults)
    {
        (this.setup, this.jobs, this.listeners) = (setup, jobs, [.. listeners]);
        coordinator = new FederationCoordinator(setup with { OnEventAppended = NotifyListeners });
        isReplayed = true;
        mailbox = new Mailbox(faults.Report);
        Inputs = new WaitingInputs(coordinator, mailbox, faults.Report);
        beat = new PeriodicTimer(Beat, setup.Time);
    }

    /// <summary>Gets the queue for what sites send.</summary>
    public WaitingInputs Inputs { get; }

    /// <summary>Gets the current state of the federation.</summary>
    public FederationState State => coordinator.State;

    /// <summary>Gets whether everything is paused, because a disk is full or the database is unreachable.</summary>
    public bool IsPaused => coordinator.Paused is not null;

    /// <summary>Runs a function on the coordinator's thread and returns the result.</summary>
    public Task<T> AskAsync<T>(Func<FederationCoordinator, T> ask) => mailbox.RunAsync(() => ask(coordinator));

    /// <summary>Queues an action for the coordinator's thread.</summary>
    public void Post(Action<FederationCoordinator> act) => mailbox.Post(() => act(coordinator));

    public Task<List<LedgerEntry>> ReadLedgerAsync(long from, int most) => mailbox.RunAsync(() => setup.Store.Read(from, most).ToList());

    /// <summary>Waits for running jobs, then stores what was received. A killed coordinator loses only time.</summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await jobs.StopAsync();
        await base.StopAsync(CancellationToken.None);
        await mailbox.DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync(CancellationToken.None);
        beat.Dispose();
        Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.WhenAll(BeatAsync(stoppingToken), ReceiveResultsAsync());

    private async Task BeatAsync(CancellationToken cancellation)
    {
        try
        {
            do
                Post(c => c.Tick());
            while (await beat.WaitForNextTickAsync(cancellation));
        }
        catch (OperationCanceledException)
        {
        }
    }

    private async Task ReceiveResultsAsync()
    {
        await foreach (var (job, result) in jobs.ReadResultsAsync())
        {
            // A failed job may pause the coordinator, and a successful flush around it would end that pause.
            if (result is JobFailed)
                Post(c => c.CompleteJob(job, result));
            else
                Inputs.Add(c => c.CompleteJob(job, result));
        }
    }

    private void NotifyListeners(LedgerEvent e, FederationState state)
    {
        foreach (var listener in listeners)
            listener.OnEvent(e, state, isReplayed);
    }
}
