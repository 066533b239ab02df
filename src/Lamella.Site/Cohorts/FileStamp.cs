using System.Runtime.InteropServices;

namespace Lamella.Site;

/// <summary>
/// Detects changed files without opening them: by name, length, inode, and time of the last change, which programs cannot set.
/// </summary>
internal static class FileStamp
{
    /// <summary>Gets a stamp of all files in a cohort's fingerprint; a missing file has its own stamp.</summary>
    public static string Of(SiteCohort cohort)
    {
        var map = cohort.ToMap();
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(cohort.Salt + cohort.MapText));
        foreach (var file in map.Tables.Select(t => t.File).Concat(map.Slides is { } slides ? [slides.File] : []))
            Append(hash, file, FileStatus.Of(file));

        var bags = map.Bags.Length > 0 && Directory.Exists(map.Bags) ? BagFiles.List(map.Bags) : [];
        foreach (var (file, status) in bags.Zip(FileStatus.OfFilesIn(map.Bags, bags)))
            Append(hash, file, status);
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>This runs for every bag in every round, so it formats no text.</summary>
    private static void Append(IncrementalHash hash, string file, FileStatus? found)
    {
        var status = found.GetValueOrDefault();
        ReadOnlySpan<long> numbers =
            [file.Length, status.Owner, unchecked((long)status.Place), status.Length, status.Changed.Seconds, status.Changed.Nanoseconds];
        hash.AppendData(MemoryMarshal.AsBytes(numbers));
        hash.AppendData(MemoryMarshal.AsBytes(file.AsSpan()));
    }
}
