namespace Lamella.Cli;

/// <summary>Reserves a folder for one command at a time. The system ends the reservation with the process.</summary>
internal static class FolderLock
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <returns>Null if another command has it.</returns>
    public static IDisposable? TryTake(string folder)
    {
        try
        {
            return new FileStream(Path.Combine(folder, DurableFile.LockName), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException fault) when (FileLocks.IsHeld(fault))
        {
            return null;
        }
    }

    /// <summary>Waits until no other command has the folder, and says so if one has.</summary>
    public static async Task<IDisposable> TakeAsync(string folder, TextWriter output, CancellationToken cancellation)
    {
        var held = TryTake(folder);
        if (held is null)
            output.WriteLine(EventDescriber.Plain($"Another command is working in '{folder}'. This one waits, and then goes on."));
        while (held is null)
        {
            await Task.Delay(Interval, TimeProvider.System, cancellation);
            held = TryTake(folder);
        }

        return held;
    }
}
