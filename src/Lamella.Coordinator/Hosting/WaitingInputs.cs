namespace Lamella.Coordinator;

/// <summary>
/// Gathers the statements, reports and results that arrive while the coordinator is busy, and stores them in one flush. No timer delays
/// them. Thread-safe.
/// </summary>
/// <param name="mailbox">The coordinator's thread.</param>
/// <param name="onFault">Reports bugs.</param>
internal sealed class WaitingInputs(FederationCoordinator coordinator, Mailbox mailbox, Action<Exception> onFault)
{
    private readonly Lock gate = new();
    private List<Action<FederationCoordinator>> inputs = [];

    /// <summary>The flush of <see cref="inputs"/>; its result is the reply for all statements if it failed, otherwise null.</summary>
    private Task<StatementReply?>? flush;

    /// <summary>Queues a report, or the result of a successful job.</summary>
    public void Add(Action<FederationCoordinator> input) => _ = Enqueue(input);

    /// <summary>Queues a statement, and returns its reply after the flush.</summary>
    public async Task<StatementReply> AskAsync(Func<FederationCoordinator, StatementReply> input)
    {
        StatementReply? reply = null;
        return await Enqueue(c => reply = input(c)) ?? reply ?? BugReply;
    }

    private static StatementReply BugReply => new(StatementReplyKind.RetryLater, 0, ErrorCodes.ProgramFault, "the coordinator has a bug");

    private Task<StatementReply?> Enqueue(Action<FederationCoordinator> input)
    {
        lock (gate)
        {
            inputs.Add(input);
            return flush ??= mailbox.RunAsync(Flush);
        }
    }

    private StatementReply? Flush()
    {
        List<Action<FederationCoordinator>> taken;
        lock (gate)
            (taken, inputs, flush) = (inputs, [], null);
        try
        {
            return coordinator.InOneFlush(() => RunAll(taken)) ? null : coordinator.PausedReply;
        }
        catch (Exception fault)
        {
            onFault(fault);
            return BugReply;
        }
    }

    /// <summary>Runs every input, also after one has failed: nobody would repeat the result of a job.</summary>
    private void RunAll(List<Action<FederationCoordinator>> taken)
    {
        Exception? pausing = null;
        foreach (var input in taken)
        {
            try
            {
                input(coordinator);
            }
            catch (Exception fault) when (FederationCoordinator.IsPausing(fault))
            {
                pausing = fault;
            }
            catch (Exception fault)
            {
                onFault(fault);
            }
        }

        if (pausing is not null)
            throw pausing;
    }
}
