namespace Lamella.Fetcher;

/// <summary>Locks a scratch folder, and empties it at the start and at the end. Its folders stay: sandboxes have mounted them.</summary>
internal sealed class ScratchSpace(FetchFolder folder, FileStream held) : IDisposable
{
    /// <summary>Number of tries for the lock, while the fetcher of a killed program deletes its files.</summary>
    private const int MaxTries = 400;

    public FetchFolder Folder => folder;

    /// <exception cref="IOException">Another fetcher uses the folder.</exception>
    public static async Task<ScratchSpace> OpenAsync(FetchFolder folder)
    {
        foreach (var inner in new[] { folder.FullName, folder.Wanted, folder.Fetched })
        {
            DurableFile.CreateFolder(inner);
            if (new DirectoryInfo(inner).LinkTarget is not null)
                throw new IOException($"'{inner}' is a link.");
        }

        var scratch = new ScratchSpace(folder, await LockAsync(Path.Combine(folder.FullName, "lock")));
        scratch.Empty();
        return scratch;
    }

    /// <summary>Deletes a file or a folder if it exists.</summary>
    public static void Delete(string path)
    {
        if (File.Exists(path))
            File.Delete(path);
        if (new DirectoryInfo(path) is not { Exists: true } top)
            return;

        // A command may have copied the permissions of a read-only share.
        var folders = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };
        foreach (var inner in top.LinkTarget is null ? top.GetDirectories("*", folders).Append(top) : [])
            inner.Attributes &= ~FileAttributes.ReadOnly;
        top.Delete(recursive: true);
    }

    public void Dispose()
    {
        Empty();
        held.Dispose();
    }

    private static async Task<FileStream> LockAsync(string path)
    {
        for (var tries = 1; ; tries++)
        {
            try
            {
                return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException) when (tries < MaxTries)
            {
                await Task.Delay(FetchFolder.Interval);
            }
        }
    }

    private void Empty()
    {
        if (Directory.Exists(folder.Fetched))
            Array.ForEach(Directory.GetFileSystemEntries(folder.Fetched, FetchFolder.Prefix + "*"), Delete);

        // A running worker can write here, so no folder is entered.
        if (Directory.Exists(folder.Wanted))
            Array.ForEach(Directory.GetFiles(folder.Wanted, FetchFolder.Prefix + "*"), File.Delete);
    }
}
