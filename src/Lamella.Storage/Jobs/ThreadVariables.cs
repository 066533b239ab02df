namespace Lamella.Storage;

/// <summary>Sets the thread pool sizes of libgomp and MKL, which read these variables when they are loaded.</summary>
internal static class ThreadVariables
{
    /// <summary>
    /// Gets the environment of a child process that trains with <paramref name="threads"/> threads: pool sizes, and waiting without
    /// spinning.
    /// </summary>
    public static ImmutableDictionary<string, string> Create(int threads)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(threads);
        var count = threads.ToString();
        return ImmutableDictionary.CreateRange(StringComparer.Ordinal,
        [
            KeyValuePair.Create("OMP_NUM_THREADS", count),
            KeyValuePair.Create("MKL_NUM_THREADS", count),
            KeyValuePair.Create("OMP_DYNAMIC", "FALSE"),
            KeyValuePair.Create("MKL_DYNAMIC", "FALSE"),
            KeyValuePair.Create("OMP_WAIT_POLICY", "PASSIVE"),
        ]);
    }
}
