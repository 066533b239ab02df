namespace Lamella.Storage;

/// <summary>
/// Writes one blob from start to end. Without a <see cref="Commit"/>, disposing deletes it. After a commit or an error it can only be
/// disposed, because a partly written blob would get a wrong name.
/// </summary>
internal abstract class BlobWriter : Stream
{
    private readonly IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private long length;
    private bool isOver, isCommitted, isDisposed;

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => !isOver;

    public override long Length => length;

    public override long Position { get => length; set => throw new NotSupportedException(); }

    /// <exception cref="LamellaException">
    /// The disk is full (<see cref="ErrorCodes.DiskFull"/>).
    /// </exception>
    /// <exception cref="InvalidOperationException">The blob was committed, or an error ended it.</exception>
    public sealed override void Write(ReadOnlySpan<byte> buffer)
    {
        Begin();
        Append(buffer);
        hash.AppendData(buffer);
        length += buffer.Length;
        isOver = false;
    }

    /// <summary>Stores the blob durably under its hash, which is returned.</summary>
    /// <exception cref="LamellaException">
    /// The disk is full (<see cref="ErrorCodes.DiskFull"/>).
    /// </exception>
    /// <exception cref="InvalidOperationException">The blob was committed, or an error ended it.</exception>
    public string Commit()
    {
        Begin();
        var sha256 = Convert.ToHexStringLower(hash.GetHashAndReset());
        Place(sha256);
        isCommitted = true;
        return sha256;
    }

    public override void Flush()
    {
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    /// <summary>Appends bytes; throws <see cref="ErrorCodes.DiskFull"/> if the disk is full.</summary>
    protected abstract void Append(ReadOnlySpan<byte> buffer);

    /// <summary>
    /// Stores the blob durably under its name; throws <see cref="ErrorCodes.DiskFull"/> if the disk is full.
    /// </summary>
    protected abstract void Place(string sha256);

    /// <summary>Releases resources; called once.</summary>
    /// <param name="isCommitted">Whether the blob was committed; otherwise it is deleted.</param>
    protected abstract void Close(bool isCommitted);

    protected override void Dispose(bool disposing)
    {
        if (disposing && !isDisposed)
        {
            (isDisposed, isOver) = (true, true);
            hash.Dispose();
            Close(isCommitted);
        }

        base.Dispose(disposing);
    }

    /// <summary>Ends the writer unless the operation that starts now succeeds.</summary>
    private void Begin()
    {
        if (isOver)
            throw new InvalidOperationException("This blob was committed or has failed. Start a new one.");
        isOver = true;
    }
}
