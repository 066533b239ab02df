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
        var bags = map.Bags.Length > 0 && Directory.Exists(map.Bags) ? SlideStoreFolder.ListBags(map.Bags) : [];
        foreach (var file in map.Tables.Select(t => t.File).Concat(map.Slides is { } slides ? [slides.File] : []).Concat(bags))
            hash.AppendData(Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{file}\n{FileStatus.Of(file)}\n")));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
