using System.Runtime.ExceptionServices;

namespace Lamella.Pathology;

/// <summary>The threads of an extraction. They wait too much for the pool. The first error stops them all.</summary>
internal sealed class PipelineThreads(CancellationTokenSource stop)
{
    private readonly List<Task> started = [];
    private Exception? firstFault;

    public CancellationToken Stopping => stop.Token;

    /// <summary>Runs work on a thread of its own.</summary>
    public static Task StartAlone(Action work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <summary>Starts a thread that lasts until the extraction ends.</summary>
    public void Start(Action work) => started.Add(StartAlone(() => Run(work)));

    /// <summary>Runs work on this thread.</summary>
    public void Run(Action work)
    {
        try
        {
            work();
        }
        catch (Exception fault)
        {
            Interlocked.CompareExchange(ref firstFault, fault, null);
            stop.Cancel();
        }
    }

    public void WaitForAll() => Task.WaitAll(started, CancellationToken.None);

    public void ThrowFirstFault()
    {
        if (firstFault is not null)
            ExceptionDispatchInfo.Throw(firstFault);
    }
}
