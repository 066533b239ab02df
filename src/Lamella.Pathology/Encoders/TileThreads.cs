using System.Runtime.ExceptionServices;

namespace Lamella.Pathology;

/// <summary>
/// Encodes the tiles of a batch side by side. Lamella's own graphs are fastest on processors with one tile for each thread: it fits into
/// the caches, and no thread waits.
/// </summary>
internal static class TileThreads
{
    /// <summary>Gets the size of a batch that gives each thread equally many tiles.</summary>
    public static int RoundUp(int batch, int threads) => (batch + threads - 1) / threads * threads;

    public static void Run(int tiles, int threads, Action<int> encode)
    {
        var taken = 0;
        try
        {
            Parallel.For(0, threads, _ => EncodeNextTiles());
        }
        catch (AggregateException faults)
        {
            ExceptionDispatchInfo.Throw(faults.InnerExceptions[0]);
        }

        // A thread that shares its core with a reader is slower, so the threads get no fixed shares.
        void EncodeNextTiles()
        {
            for (var end = Interlocked.Increment(ref taken); end <= tiles; end = Interlocked.Increment(ref taken))
                encode(end - 1);
        }
    }
}
