using System.Runtime.ExceptionServices;

namespace Lamella.Demo;

/// <summary>Runs work in parallel and rethrows the first exception unchanged.</summary>
internal static class ParallelWork
{
    public static void For(int count, int threads, Action<int> work, CancellationToken cancellationToken)
    {
        try
        {
            Parallel.For(0, count, new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellationToken }, work);
        }
        catch (AggregateException faults)
        {
            ExceptionDispatchInfo.Throw(faults.Flatten().InnerExceptions[0]);
        }
    }
}
