namespace Lamella.Worker;

/// <summary>
/// Calculates the hash that binds an approval to a cohort: SHA-256 over the cohort's salt, its map, its tables' content, and its bags'
/// names, sizes and a sample of their bytes. With the salt, the hospital can prove later what it approved; without it, the hash reveals
/// nothing. Excluding patients does not change the hash.
/// </summary>
/// <remarks>
/// Bags are sampled because they can fill terabytes. A patient who withdraws is removed after the split, so that no other patient
/// moves from training to testing.
/// </remarks>
internal static class CohortFingerprint
{
    /// <summary>
    /// A store may have terabytes: of each bag up to 16 blocks are read, spread over the file, so that no other bag can replace it.
    /// </summary>
    private const int MaxBlocks = 16, BlockBytes = 16 << 10;

    /// <summary>Calculates the hash of a cohort's current files, in lower-case hex.</summary>
    /// <exception cref="LamellaException">A file is missing (<see cref="ErrorCodes.CohortChanged"/>).</exception>
    public static string Of(DescribeJob cohort)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Convert.FromHexString(cohort.Salt));
        hash.AppendData(SHA256.HashData(Encoding.UTF8.GetBytes(cohort.MapText)));
        foreach (var file in cohort.Map.Tables.Select(t => t.File).Concat(cohort.Map.Slides is { } slides ? [slides.File] : []))
            hash.AppendData(Digest(file, cohort.CoversSlideKinds));
        foreach (var bag in BagsOf(cohort.Map))
        {
            hash.AppendData(Encoding.UTF8.GetBytes($"{Path.GetRelativePath(cohort.Map.Bags, bag.FullName)}\n{bag.Length}\n"));
            if (cohort.CoversBags)
                AppendSample(hash, bag);
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    private static void AppendSample(IncrementalHash hash, FileInfo bag)
    {
        using var file = File.OpenHandle(bag.FullName);
        var block = new byte[BlockBytes];
        var count = (int)Math.Min(MaxBlocks, (bag.Length + BlockBytes - 1) / BlockBytes);
        for (var i = 0; i < count; i++)
        {
            var offset = count == 1 ? 0 : Math.Max(0, bag.Length - BlockBytes) * i / (count - 1);
            hash.AppendData(block.AsSpan(0, RandomAccess.Read(file, block, offset)));
        }
    }

    private static IEnumerable<FileInfo> BagsOf(SiteMap map) => map.Bags.Length == 0 ? []
        : Directory.Exists(map.Bags)
        ? BagFiles.ListWithHidden(map.Bags).Select(file => new FileInfo(file))
        : throw Missing(map.Bags);

    private static byte[] Digest(string path, bool coversSlideKinds)
    {
        try
        {
            // An extraction that only adds descriptions to a store's table must not end the approvals of earlier versions.
            if (!coversSlideKinds && SlideTableFile.ReadLinks(path) is { } links)
                return SHA256.HashData(Encoding.UTF8.GetBytes(links));
            using var file = File.OpenRead(path);
            return SHA256.HashData(file);
        }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            throw Missing(path);
        }
        catch (UnauthorizedAccessException fault)
        {
            throw new LamellaException(
                ErrorCodes.CohortChanged, $"The cohort's file '{path}' is unreadable: it is a folder, or this account has no permission.",
                "Use the table's own path, and give the site's account permission to read it.", fault);
        }
    }

    private static LamellaException Missing(string path) => new(
        ErrorCodes.CohortChanged, $"The cohort's file '{path}' is missing.",
        new NextStep("Restore it and restart the site, or add the cohort again with the new path", "site cohort add",
            "FOLDER NAME --map MAP --table FILE --store STORE"));
}
