using Microsoft.Win32.SafeHandles;

namespace Lamella.Storage;

/// <summary>Reads parts of a file.</summary>
internal sealed class FileBlobSlices(string sha256, SafeFileHandle file, KnownBlobs known) : BlobSlices
{
    private const int BlockBytes = 1 << 20;

    public override long Length { get; } = RandomAccess.GetLength(file);

    public override void Read(Span<byte> buffer, long offset)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        if (offset > Length - buffer.Length)
            throw Corrupt(sha256);
        while (buffer.Length > 0)
        {
            var read = RandomAccess.Read(file, buffer, offset);
            if (read == 0)
                throw Corrupt(sha256);
            buffer = buffer[read..];
            offset += read;
        }
    }

    public override void Verify(CancellationToken cancellation)
    {
        var status = FileStatus.Of(file);
        if (known.IsChecked(sha256, status))
            return;
        Verify(sha256, file, cancellation);
        known.AddChecked(sha256, status);
    }

    public override void Dispose() => file.Dispose();

    /// <summary>Compares a whole file with its hash.</summary>
    internal static void Verify(string sha256, SafeFileHandle file, CancellationToken cancellation)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Hash(file, hash, cancellation);
        if (Convert.ToHexStringLower(hash.GetHashAndReset()) != sha256)
            throw Corrupt(sha256);
    }

    /// <summary>Adds a whole file to a hash.</summary>
    internal static void Hash(SafeFileHandle file, IncrementalHash hash, CancellationToken cancellation)
    {
        var block = GC.AllocateUninitializedArray<byte>((int)Math.Min(BlockBytes, Math.Max(1, RandomAccess.GetLength(file))));
        int read;
        for (long at = 0; (read = RandomAccess.Read(file, block, at)) > 0; at += read)
        {
            cancellation.ThrowIfCancellationRequested();
            hash.AppendData(block, 0, read);
        }
    }

    private static LamellaException Corrupt(string sha256) => new(
        ErrorCodes.BlobCorrupt, $"Blob {sha256} failed its SHA-256 check.",
        "The file is damaged. Restore it from a backup, or delete it so that it is sent or computed again.");
}
