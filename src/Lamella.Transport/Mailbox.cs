using System.Threading.Channels;

namespace Lamella.Transport;

/// <summary>Runs actions one at a time on a single thread, in the order in which they were posted.</summary>
internal sealed class Mailbox : IAsyncDisposable
{
    private readonly Channel<Action> queue = Channel.CreateUnbounded<Action>(new UnboundedChannelOptions { SingleReader = true });
    private readonly Action<Exception> broken;
    private readonly Task loop;

    /// <summary>Starts the thread.</summary>
    /// <param name="onFault">Receives exceptions that nobody awaits; later actions still run.</param>
    public Mailbox(Action<Exception> onFault)
    {
        this.broken = onFault;
        loop = Task.Run(LoopAsync);
    }

    /// <summary>Queues an action.</summary>
    public void Post(Action action) => queue.Writer.TryWrite(action);

    /// <summary>Queues a function and returns its result or exception.</summary>
    public Task<T> RunAsync<T>(Func<T> action)
    {
        var answer = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        var isTaken = queue.Writer.TryWrite(() =>
        {
            try
            {
                answer.SetResult(action());
            }
            catch (Exception fault)
            {
                answer.SetException(fault);
            }
        });
        if (!isTaken)
            answer.SetCanceled();
        return answer.Task;
    }

    /// <summary>Runs the queued actions and accepts no new ones.</summary>
    public async ValueTask DisposeAsync()
    {
        queue.Writer.TryComplete();
        await loop;
    }

    private async Task LoopAsync()
    {
        await foreach (var act in queue.Reader.ReadAllAsync())
        {
            try
            {
                act();
            }
            catch (Exception fault)
            {
                broken(fault);
            }
        }
    }
}
