namespace Lamella.Storage;

/// <summary>Reads parts of a blob; thread-safe.</summary>
internal abstract class BlobSlices : IDisposable
{
    /// <summary>Gets the length in bytes.</summary>
    public abstract long Length { get; }

    /// <summary>
    /// Fills the buffer from an offset; throws <see cref="ErrorCodes.BlobCorrupt"/> if the blob is too short.
    /// </summary>
    public abstract void Read(Span<byte> buffer, long offset);

    /// <summary>
    /// Compares the whole blob with its hash; throws <see cref="ErrorCodes.BlobCorrupt"/> if they differ. A file that this process has
    /// hashed, and that has not changed since, is not read again.
    /// </summary>
    public abstract void Verify(CancellationToken cancellation);

    public abstract void Dispose();
}
