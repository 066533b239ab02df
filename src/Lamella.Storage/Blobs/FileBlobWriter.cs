namespace Lamella.Storage;

/// <summary>Writes a blob to a temporary file.</summary>
internal sealed class FileBlobWriter : BlobWriter
{
    private readonly FileBlobStore store;
    private readonly string temporary;
    private GrowingFile? file;

    public FileBlobWriter(string temporary, FileBlobStore store)
    {
        (this.temporary, this.store) = (temporary, store);
        Disk.RunGuarded(temporary, () => file = new GrowingFile(temporary, FileMode.Create));
    }

    protected override void Append(ReadOnlySpan<byte> buffer) => file!.Append(buffer);

    protected override void Place(string sha256)
    {
        file!.FlushAndClose();
        store.CommitFile(temporary, sha256);
    }

    protected override void Close(bool isCommitted)
    {
        file?.Dispose();
        if (!isCommitted)
            Disk.DeleteTemporary(temporary);
    }
}
