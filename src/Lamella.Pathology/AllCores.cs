using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;

namespace Lamella.Pathology;

/// <summary>Processes independent items in parallel, with the results and the first error of a plain loop.</summary>
internal static class AllCores
{
    /// <summary>Converts each item.</summary>
    public static List<TResult> Select<T, TResult>(IReadOnlyList<T> items, Func<T, TResult> convert)
    {
        var (results, faults) = (new TResult[items.Count], new ExceptionDispatchInfo?[items.Count]);
        var options = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.ForEach(Partitioner.Create(items, EnumerablePartitionerOptions.NoBuffering), options, (item, loop, i) =>
        {
            try
            {
                results[i] = convert(item);
            }
            catch (Exception fault)
            {
                faults[i] = ExceptionDispatchInfo.Capture(fault);
                loop.Break();
            }
        });
        Array.Find(faults, fault => fault is not null)?.Throw();
        return [.. results];
    }

    /// <summary>Acts on each item.</summary>
    internal static void ForEach<T>(IReadOnlyList<T> items, Action<T> act) => Select(items, item =>
    {
        act(item);
        return true;
    });
}
