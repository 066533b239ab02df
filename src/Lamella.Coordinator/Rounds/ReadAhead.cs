using System.Collections.Concurrent;

namespace Lamella.Coordinator;

/// <summary>Reads ahead in a separate thread into a few reused buffers. Memory does not depend on the number of reads.</summary>
internal sealed class ReadAhead : IDisposable
{
    /// <summary>Number of slices that are read ahead.</summary>
    public const int Slices = 4;

    private readonly BlockingCollection<float[]> free = [];
    private readonly BlockingCollection<float[]> ready = [];
    private readonly CancellationTokenSource stop = new();
    private readonly Task reading;

    /// <param name="order">The reads, in order; each fills a buffer.</param>
    /// <param name="buffers">Number of buffers: as many as are in use at once, and some to read ahead.</param>
    public ReadAhead(IEnumerable<Action<float[]>> order, int length, int buffers)
    {
        for (var i = 0; i < buffers; i++)
            free.Add(new float[length]);
        reading = Task.Run(() => Read(order));
    }

    /// <summary>Gets the next filled buffer; return it when it is no longer needed.</summary>
    public float[] Next()
    {
        if (ready.TryTake(out var buffer, Timeout.Infinite))
            return buffer;
        reading.GetAwaiter().GetResult();
        throw new InvalidOperationException("Nothing is left to read.");
    }

    /// <summary>Returns a buffer for reuse.</summary>
    public void Return(float[] buffer) => free.Add(buffer);

    public void Dispose()
    {
        stop.Cancel();
        // Next has already thrown the error.
        reading.ContinueWith(static task => task.Exception, TaskScheduler.Default).GetAwaiter().GetResult();
        free.Dispose();
        ready.Dispose();
        stop.Dispose();
    }

    private void Read(IEnumerable<Action<float[]>> order)
    {
        try
        {
            foreach (var read in order)
            {
                var buffer = free.Take(stop.Token);
                read(buffer);
                ready.Add(buffer);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The aggregation ended early, so the remaining reads are not needed.
        }
        finally
        {
            ready.CompleteAdding();
        }
    }
}
