namespace Lamella.Storage;

/// <summary>
/// Receives blobs over unreliable connections: an interrupted transfer resumes where it stopped. Each sender has only one at a time, so
/// that nobody can fill the disk with partial files.
/// </summary>
/// <param name="store">Receives complete blobs.</param>
/// <param name="folder">Folder of partial blobs, on the store's disk.</param>
internal sealed class IncomingBlobs(FileBlobStore store, string folder)
{
    private readonly HashSet<string> open = new();

    /// <summary>Gets how many bytes of a sender's blob have arrived.</summary>
    /// <param name="sender">The sender; must be a valid file name.</param>
    public long LengthOf(string sender, string sha256)
    {
        var file = new FileInfo(PathOf(sender, sha256));
        return file.Exists ? file.Length : 0;
    }

    /// <summary>Resumes a sender's blob, and deletes another partial blob of the same sender.</summary>
    /// <exception cref="LamellaException">The same sender is already sending it, or the disk is full.</exception>
    public IncomingBlob OpenOrResume(string sender, string sha256)
    {
        var path = PathOf(sender, sha256);
        lock (open)
        {
            if (!open.Add(sender))
                throw new LamellaException(ErrorCodes.UpdateRefused, $"{sender} is already sending a file.",
                    "Retry when that transfer has ended: each site sends one file at a time.");
        }

        try
        {
            Disk.RunGuarded(folder, () =>
            {
                Disk.CreateFolder(Path.GetFullPath(folder));
                foreach (var other in Directory.EnumerateFiles(folder, $"{sender}.*").Where(f => f != path))
                    File.Delete(other);
            });
            return new IncomingBlob(path, sha256, store, () => Free(sender));
        }
        catch
        {
            Free(sender);
            throw;
        }
    }

    private void Free(string sender)
    {
        lock (open)
            open.Remove(sender);
    }

    private string PathOf(string sender, string sha256) => Path.Combine(folder, $"{sender}.{BlobName.Require(sha256)}");
}
