namespace Lamella.Storage.Tests;

/// <summary>A large blob is hashed while it is written, and again only if its file has changed.</summary>
public sealed class KnownBlobsTests : FolderTests
{
    private readonly byte[] content = [.. Enumerable.Range(0, 1 << 20).Select(i => (byte)i)];

    private string Name => Convert.ToHexStringLower(SHA256.HashData(content));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_blob_that_was_written_or_received_is_not_read_again_until_a_restart(bool isReceived)
    {
        var store = Store(isReceived);
        Assert.False(IsRead(store));

        var restarted = new FileBlobStore(PathOf("blobs"));
        Assert.True(IsRead(restarted));
        Verify(restarted, CancellationToken.None);
        Assert.False(IsRead(restarted));
    }

    [Fact]
    public async Task A_change_that_keeps_length_and_modification_time_is_found()
    {
        var store = Store(isReceived: false);
        var path = PathOf("blobs", Name[..2], Name);
        var (before, modified, name) = (FileStatus.Of(path), File.GetLastWriteTimeUtc(path), Name);
        byte[] damaged = [1, .. content[1..]];

        // A file system's clock may tick more slowly than this test runs.
        await Eventually.HoldsAsync(() =>
        {
            File.WriteAllBytes(path, damaged);
            if (OperatingSystem.IsLinux())
                File.SetLastWriteTimeUtc(path, modified);
            return FileStatus.Of(path) != before;
        });
        Assert.ThrowsCode(ErrorCodes.BlobCorrupt, () => Verify(store, CancellationToken.None), name);
    }

    private FileBlobStore Store(bool isReceived)
    {
        var store = new FileBlobStore(PathOf("blobs"));
        if (isReceived)
        {
            using var incoming = new IncomingBlobs(store, PathOf("uploads")).OpenOrResume("site", Name);
            incoming.Write(content);
            incoming.Commit();
        }
        else
        {
            using var writer = store.Create();
            writer.Write(content);
            writer.Commit();
        }

        return store;
    }

    /// <summary>Only a check that reads the file notices that it is cancelled.</summary>
    private bool IsRead(FileBlobStore store) =>
        Record.Exception(() => Verify(store, new CancellationToken(canceled: true))) is OperationCanceledException;

    private void Verify(FileBlobStore store, CancellationToken cancellation)
    {
        using var blob = store.OpenSlices(Name);
        blob.Verify(cancellation);
    }
}
