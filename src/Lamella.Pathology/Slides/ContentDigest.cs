using System.Buffers.Binary;

namespace Lamella.Pathology;

/// <summary>
/// Identifies a slide by its content: SHA-256 over the sizes and bytes of its files. For large files it uses 64 evenly spaced blocks of 64
/// KiB, which is fast even on a network share. Copies have the same hash.
/// </summary>
public static class ContentDigest
{
    private const int Blocks = 64, Block = 1 << 16;

    /// <summary>Calculates the hash in lower-case hex.</summary>
    /// <exception cref="SlideException">A file is unreadable or unreachable, or its format is not supported.</exception>
    public static string Of(string path, ShareRetryOptions? retry = null, CancellationToken cancellationToken = default)
    {
        UnsupportedFormats.Refuse(path);
        try
        {
            return ShareRetry.Run(retry ?? new ShareRetryOptions(), () => OfFiles(SlideOpener.FilesOf(path)), cancellationToken);
        }
        catch (UnauthorizedAccessException fault)
        {
            throw SlideException.NotPermitted(fault);
        }
        catch (IOException fault)
        {
            throw SlideException.Unreachable(path, "reading failed", fault);
        }
    }

    private static string OfFiles(IEnumerable<string> files)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = new byte[Block];
        Span<byte> number = stackalloc byte[8];
        foreach (var file in files)
        {
            using var stream = SpecialFile.Is(file) ? Stream.Null
                : new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, 1);
            var length = stream.Length;
            BinaryPrimitives.WriteInt64LittleEndian(number, length);
            hash.AppendData(number);
            var whole = length <= Blocks * (long)Block;
            for (var i = 0; i < Blocks && (!whole || i * (long)Block < length); i++)
            {
                stream.Position = whole ? i * (long)Block : (length - Block) / (Blocks - 1) * i;
                hash.AppendData(buffer, 0, stream.ReadAtLeast(buffer, Block, throwOnEndOfStream: false));
            }
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
