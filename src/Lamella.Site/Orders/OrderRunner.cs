using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>Runs the agent's current order through the pipeline, and reports the result to the agent. One order at a time.</summary>
/// <remarks>
/// Simulations use this path too, or they would pass studies that hospitals refuse. They skip the job folder, which would write and
/// flush every round once more.
/// </remarks>
/// <param name="prepare">Gets the files of an order, and its work.</param>
/// <param name="post">Queues an action for the agent's thread.</param>
/// <param name="onEnded">Receives each order that was not stopped, with its error if it has one.</param>
internal sealed class OrderRunner(UpdatePipeline pipeline, Func<SiteOrder, StudyState, CancellationToken, Task<IOrderWork>> prepare,
    Action<Action<SiteAgent>> post, Action<SiteOrder, Exception?> onEnded, ILogger log) : IAsyncDisposable
{
    /// <summary>Errors that may not occur again when the order is repeated.</summary>
    private static readonly HashSet<string> Passing =
    [
        ErrorCodes.DiskFull, ErrorCodes.BlobCorrupt, ErrorCodes.CallerRefused, ErrorCodes.MessageUnreadable, ErrorCodes.Unreachable,
        ErrorCodes.WorkerDied, ErrorCodes.BudgetSpent,
        ErrorCodes.ConfinementMissing, ErrorCodes.JobsExposed, ErrorCodes.CohortChanged, ErrorCodes.UsageWrong, ErrorCodes.ProgramFault,
    ];

    private readonly ConcurrentDictionary<string, Task> busy = new(StringComparer.Ordinal);
    private Task working = Task.CompletedTask;
    private CancellationTokenSource? current;
    private bool isDisposed;

    /// <summary>Gets how the ledger learns of an error; its text stays at the site.</summary>
    public static WorkFailure ToFailure(Exception fault)
    {
        var code = (fault as LamellaException)?.Code ?? ErrorCodes.ProgramFault;
        return new WorkFailure(code, IsFinal: !Passing.Contains(code));
    }

    /// <summary>Runs the orders of an agent from now on; each stops the one before.</summary>
    public void Serve(SiteAgent agent) => agent.OnAssigned = order =>
    {
        Stop();
        if (order is null || isDisposed)
            return;
        current = new CancellationTokenSource();
        working = RunAsync(working, order, agent.View.StudyOf(order.Run), current.Token);
        busy[order.Run.ProtocolSha256] = working;
    };

    /// <summary>Stops the current order.</summary>
    public void Stop() => current?.Cancel();

    /// <summary>Waits until no work for a study is running.</summary>
    public Task WhenIdleAsync(string study) => busy.GetValueOrDefault(study, Task.CompletedTask);

    /// <summary>Stops work and waits for its end; call it on the agent's thread, or after that has ended.</summary>
    public async ValueTask DisposeAsync()
    {
        isDisposed = true;
        Stop();
        await working;
    }

    private async Task RunAsync(Task before, SiteOrder order, StudyState study, CancellationToken cancellation)
    {
        Action<SiteAgent> result;
        try
        {
            // The previous order is stopping.
            await before;
            cancellation.ThrowIfCancellationRequested();
            result = order switch
            {
                RoundOrder round => await TrainAsync(round, study, cancellation),
                ScoreOrder score => await ScoreAsync(score, study, cancellation),
            };
            onEnded(order, null);
        }
        catch (OperationCanceledException)
        {
            log.WorkStopped(study.Protocol.Study, Readable.Run(order.Run));
            return;
        }
        catch (Exception fault)
        {
            // Report unexpected errors too: otherwise the site would wait for this work forever.
            onEnded(order, fault);
            result = order is RoundOrder round ? agent => agent.Complete(round, ToFailure(fault))
                : agent => agent.FailScoring((ScoreOrder)order);
        }

        post(result);
    }

    private async Task<Action<SiteAgent>> TrainAsync(RoundOrder order, StudyState study, CancellationToken cancellation)
    {
        log.RoundStarted(study.Protocol.Study, Readable.Run(order.Run), order.Round);
        var update = await pipeline.TrainAsync(order, study, await prepare(order, study, cancellation),
            step => post(agent => agent.ReportProgress(order, step.Done, step.Steps)), cancellation);
        if (order.Kind == RoundKind.Tally)
            log.TallyFinished(study.Protocol.Study, Readable.Run(order.Run), order.Round);
        else
            log.RoundFinished(study.Protocol.Study, Readable.Run(order.Run), order.Round, update.Samples);
        return agent => agent.Complete(order, update);
    }

    private async Task<Action<SiteAgent>> ScoreAsync(ScoreOrder order, StudyState study, CancellationToken cancellation)
    {
        log.ScoringStarted(study.Protocol.Study, Readable.Run(order.Run));
        var submit = await WorkAsync(await prepare(order, study, cancellation));
        log.ScoringFinished(study.Protocol.Study, Readable.Run(order.Run));
        return submit;

        async Task<Action<SiteAgent>> WorkAsync(IOrderWork work)
        {
            if (!order.Recipients.IsEmpty)
            {
                var file = await pipeline.EncryptOwnModelAsync(order, study, work, cancellation);
                return agent => agent.SubmitOwnModel(order, file);
            }

            if (!order.Received.IsEmpty)
            {
                var figures = await UpdatePipeline.TestRivalsAsync(order, study, work, cancellation);
                return agent => agent.SubmitRivals(order, figures);
            }

            var scores = await pipeline.ScoreAsync(order, study, work, cancellation);
            return agent => agent.SubmitScores(order, scores);
        }
    }
}
