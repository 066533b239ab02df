namespace Lamella.Pathology;

/// <summary>How long to wait for a slow or unreliable network share.</summary>
internal sealed record ShareRetryOptions
{
    /// <summary>Gets the number of attempts per file, 1 to 20. Default: 6, which takes about half a minute.</summary>
    public int MaxAttempts { get; init; } = 6;

    /// <summary>Gets the pause after the first failed attempt, doubled after each further one. Default: 1 s.</summary>
    public TimeSpan FirstPause { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Gets the clock.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;
}

/// <summary>Repeats work after I/O errors, but not after errors in a file's content.</summary>
internal static class ShareRetry
{
    private const int NoSpace = 28;

    /// <summary>Runs <paramref name="work"/> and repeats it after I/O errors; rethrows the last error.</summary>
    public static T Run<T>(ShareRetryOptions options, Func<T> work, CancellationToken cancellationToken = default)
    {
        var pause = options.FirstPause;
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return work();
            }
            catch (IOException fault) when (attempt < options.MaxAttempts && IsTransient(fault))
            {
                Task.Delay(pause, options.Time, cancellationToken).GetAwaiter().GetResult();
                pause *= 2;
            }
        }
    }

    /// <summary>
    /// Returns true if a retry may help: for all I/O errors except a full disk. A missing folder may be a disconnected share.
    /// </summary>
    private static bool IsTransient(IOException fault) =>
        fault is not (PathTooLongException or EndOfStreamException) && fault.HResult != NoSpace;

    /// <summary>Reads a file to its end, to tell damaged content from an unreachable file.</summary>
    public static void ReadWhole(string path, CancellationToken cancellationToken = default)
    {
        using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, 1);
        var buffer = new byte[1 << 20];
        while (stream.Read(buffer) > 0)
            cancellationToken.ThrowIfCancellationRequested();
    }
}
