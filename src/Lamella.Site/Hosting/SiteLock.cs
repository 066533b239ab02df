namespace Lamella.Site;

/// <summary>
/// Reserves a site's folder for one process. It locks a separate file, because the lock on a database is lost when the process closes any
/// other handle of the same file.
/// </summary>
internal sealed class SiteLock : IDisposable
{
    private readonly FileStream file;

    private SiteLock(FileStream file) => this.file = file;

    /// <exception cref="LamellaException">Another process runs the site (<see cref="ErrorCodes.AlreadyRunning"/>), or root would write into
    /// another user's folder.</exception>
    public static SiteLock Acquire(SiteFolder folder)
    {
        FolderOwner.RequireOwner(folder.FullName);
        FileStream file;
        try
        {
            file = new FileStream(folder.Lock, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException fault) when (FileLocks.IsHeld(fault))
        {
            var number = File.Exists(folder.ProcessIdFile) ? File.ReadAllText(folder.ProcessIdFile) : "unknown";
            throw new LamellaException(ErrorCodes.AlreadyRunning, $"This site is already running (process {number}).",
                $"Stop it first: kill {number} (a service: systemctl stop lamella-site).", fault);
        }

        try
        {
            FileLocks.Require(file, $"the site's folder '{folder.FullName}'");
            DurableFile.Replace(folder.ProcessIdFile,
                stream => stream.Write(Encoding.ASCII.GetBytes(Environment.ProcessId.ToString())));
            return new SiteLock(file);
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    public void Dispose() => file.Dispose();
}
