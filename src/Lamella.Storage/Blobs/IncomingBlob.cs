namespace Lamella.Storage;

/// <summary>Receives a blob. Disposing it early keeps what has arrived.</summary>
internal sealed class IncomingBlob : IDisposable
{
    private readonly IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly string path;
    private readonly string sha256;
    private readonly FileBlobStore store;
    private readonly Action closed;
    private readonly GrowingFile file;
    private bool isDisposed;

    internal IncomingBlob(string path, string sha256, FileBlobStore store, Action closed)
    {
        (this.path, this.sha256, this.store, this.closed) = (path, sha256, store, closed);
        file = new GrowingFile(path, FileMode.OpenOrCreate);
        FileBlobSlices.Hash(file.Handle, hash, CancellationToken.None);
    }

    /// <summary>Gets the number of bytes received.</summary>
    public long Length => file.Length;

    /// <summary>Appends bytes.</summary>
    /// <exception cref="LamellaException">The disk is full (<see cref="ErrorCodes.DiskFull"/>); earlier bytes are kept.</exception>
    public void Write(ReadOnlySpan<byte> bytes)
    {
        file.Append(bytes);
        hash.AppendData(bytes);
    }

    /// <summary>Stores the complete blob durably under its name.</summary>
    /// <exception cref="LamellaException">
    /// The blob does not match its hash (<see cref="ErrorCodes.BlobCorrupt"/>) and is deleted; or the disk is full.
    /// </exception>
    public void Commit()
    {
        if (Convert.ToHexStringLower(hash.GetHashAndReset()) != sha256)
        {
            Dispose();
            File.Delete(path);
            throw new LamellaException(ErrorCodes.BlobCorrupt, $"Blob {sha256} failed its SHA-256 check.",
                "Upload it again from the beginning.");
        }

        file.FlushAndClose();
        store.CommitFile(path, sha256);
    }

    public void Dispose()
    {
        if (isDisposed)
            return;
        isDisposed = true;
        hash.Dispose();
        file.Dispose();
        closed();
    }
}
