using Microsoft.Win32.SafeHandles;

namespace Lamella.Storage;

/// <summary>
/// Stores blobs as files: writes a temporary file, flushes it, renames it and flushes the folder, so that named files are always complete.
/// Reading checks the hash. One process at a time may write to the folder.
/// </summary>
internal sealed class FileBlobStore : IBlobStore
{
    private readonly string folder;
    private readonly string incoming;
    private readonly KnownBlobs known = new();
    private volatile bool isListed;
    private int next;

    /// <summary>Opens or creates the store, and deletes what an interrupted writer left.</summary>
    public FileBlobStore(string folder)
    {
        this.folder = Path.GetFullPath(folder);
        incoming = Path.Combine(this.folder, "incoming");
        Disk.RunGuarded(folder, () =>
        {
            Disk.CreateFolder(incoming);
            foreach (var left in Directory.EnumerateFiles(incoming))
                File.Delete(left);
        });
    }

    public BlobWriter Create() => new FileBlobWriter(Path.Combine(incoming, Interlocked.Increment(ref next).ToString()), this);

    public bool Contains(string sha256) => File.Exists(PathOf(sha256));

    public Stream OpenRead(string sha256)
    {
        // Hands out the handle that was checked, even if the file is deleted or replaced meanwhile.
        var file = OpenFile(sha256);
        try
        {
            FileBlobSlices.Verify(sha256, file, CancellationToken.None);

            // On Windows, reading at an offset moves the position of the handle.
            return new FileStream(file, FileAccess.Read) { Position = 0 };
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Opens a blob for a caller who checks its hash.</summary>
    /// <exception cref="LamellaException">The blob is missing (<see cref="ErrorCodes.FileMissing"/>).</exception>
    public Stream OpenUnchecked(string sha256) => new FileStream(OpenFile(sha256), FileAccess.Read, bufferSize: 0);

    public BlobSlices OpenSlices(string sha256) => new FileBlobSlices(sha256, OpenFile(sha256), known);

    /// <summary>Gets the names of all blobs. Only the first call reads the folders.</summary>
    public IReadOnlyList<string> List()
    {
        if (!isListed)
        {
            foreach (var path in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
            {
                if (Path.GetFileName(path) is var name && BlobName.IsValid(name))
                    known.AddUnchecked(name);
            }

            isListed = true;
        }

        return known.List();
    }

    public void Delete(string sha256)
    {
        known.Remove(sha256);
        if (Contains(sha256))
            File.Delete(PathOf(sha256));
    }

    /// <summary>Adds a flushed file whose hash the caller has checked.</summary>
    internal void CommitFile(string path, string sha256) => Disk.RunGuarded(path, () =>
    {
        var place = PathOf(sha256);
        Disk.CreateFolder(Path.GetDirectoryName(place)!);
        Disk.RenameDurably(path, place);
        known.AddChecked(sha256, FileStatus.Of(place));
    });

    private SafeFileHandle OpenFile(string sha256)
    {
        try
        {
            return File.OpenHandle(PathOf(sha256), FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete);
        }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new LamellaException(ErrorCodes.FileMissing, $"Blob {sha256} is missing from the store.",
                "Restore the folder from its backup.", fault);
        }
    }

    /// <summary>Gets the path of a blob. The name may come from a message, so only a valid hash becomes a path.</summary>
    private string PathOf(string sha256) => Path.Combine(folder, BlobName.Require(sha256)[..2], sha256);
}
