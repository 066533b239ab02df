using System.Buffers.Binary;

namespace Lamella.Pathology;

/// <summary>
/// Identifies a slide by its content: SHA-256 over the sizes and bytes of its files. For large files it uses 64 evenly spaced blocks of 64
/// KiB, which is fast even on a network share. Copies have the same hash.
/// </summary>
/// <remarks>
/// Damage between the sampled blocks does not change the hash. A bag from a damaged copy that could still be decoded therefore stays
/// until it is removed.
/// </remarks>
internal static class ContentDigest
{
    private const int Blocks = 64, Block = 1 << 16;

    /// <summary>
    /// Calculates the hash with a DICOM slide's files in the order of their UIDs, because an archive does not keep their names. A slide
    /// that a store has under the hash in the order of their names keeps that one.
    /// </summary>
    /// <param name="isStored">Says whether the store has a slide with a hash.</param>
    /// <exception cref="SlideException">A file is unreadable or unreachable, or its format is not supported.</exception>
    internal static string Of(string path, Func<string, bool> isStored, ShareRetryOptions? retry, CancellationToken cancellationToken)
    {
        UnsupportedFormats.Refuse(path);
        try
        {
            return ShareRetry.Run(retry ?? new ShareRetryOptions(), () => OfSlide(path, isStored), cancellationToken);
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

    private static string OfSlide(string path, Func<string, bool> isStored)
    {
        var byName = SlideOpener.FilesOf(path).ToList();
        var digest = OfFiles(byName);
        if (byName.Count == 1 || !DicomHeader.IsDicom(path))
            return digest;
        var byUid = byName.OrderBy(file => DicomSeries.Find(file)?.Elements.Text(DicomTag.Instance), StringComparer.Ordinal).ToList();
        return byUid.SequenceEqual(byName) || isStored(digest) ? digest : OfFiles(byUid);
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
