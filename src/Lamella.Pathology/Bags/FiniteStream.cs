namespace Lamella.Pathology;

/// <summary>A file stream that limits the total number of bytes read, because a corrupt HDF5 header can cause endless reads.</summary>
internal sealed class FiniteStream(FileStream inner) : Stream
{
    private long left = (16 * inner.Length) + (1 << 20);
    private (long Length, List<long> Positions)? recorded;

    /// <summary>Gets the time of the file's last change.</summary>
    public DateTime LastWriteTime => File.GetLastWriteTimeUtc(inner.SafeFileHandle);

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => false;

    public override long Length => inner.Length;

    public override long Position { get => inner.Position; set => inner.Position = value; }

    /// <summary>Runs an action and returns the positions of its reads that have a given length.</summary>
    public long[] RecordReads(long length, Action action)
    {
        var positions = new List<long>();
        recorded = (length, positions);
        action();
        recorded = null;
        return [.. positions];
    }

    public override int Read(Span<byte> buffer)
    {
        if (recorded?.Length == buffer.Length)
            recorded.Value.Positions.Add(Position);

        // Empty reads also count, or they could repeat forever.
        left -= Math.Max(1, buffer.Length);
        var got = left < 0 ? 0 : inner.Read(buffer);
        return got > 0 || buffer.Length == 0 && left >= 0 ? got : throw new EndOfStreamException("a header points beyond the end "
            + "of the file or to itself");
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override long Seek(long offset, SeekOrigin origin) => inner.Seek(offset, origin);

    public override void Flush()
    {
    }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            inner.Dispose();
        base.Dispose(disposing);
    }
}
