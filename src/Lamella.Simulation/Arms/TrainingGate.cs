namespace Lamella.Simulation;

/// <summary>Limits how many trainings run at once.</summary>
internal static class TrainingGate
{
    /// <summary>Waits for a turn, and runs work on a thread of its own.</summary>
    public static async Task<T> RunAsync<T>(this SemaphoreSlim gate, Func<T> work, CancellationToken cancellation)
    {
        await gate.WaitAsync(cancellation);
        try
        {
            return await Task.Run(work, cancellation);
        }
        finally
        {
            gate.Release();
        }
    }
}
