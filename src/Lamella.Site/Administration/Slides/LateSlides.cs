namespace Lamella.Site;

/// <summary>Notices what has arrived since a store was extracted. It reads the times of files, and opens none.</summary>
internal static class LateSlides
{
    /// <summary>The limit on the depth ends a cycle of links.</summary>
    private static readonly EnumerationOptions Search = new() { RecurseSubdirectories = true, MaxRecursionDepth = 8 };

    /// <param name="table">The table that links slides to patients; null for none.</param>
    /// <returns>A heading; null if nothing has arrived.</returns>
    public static string? Describe(IEnumerable<string> folders, string? table, DateTimeOffset extracted)
    {
        var late = folders.Where(Directory.Exists).SelectMany(ListSlides).Count(file => GetArrival(file) > extracted);
        if (late > 0)
            return $"{Readable.Counted(late, "slide file")} arrived after the last extraction";

        return table is not null && GetArrival(table) > extracted ? "Your table has changed since the last extraction" : null;
    }

    /// <summary>Gets when a file was written, copied or moved. A copy often keeps the scanner's time of writing.</summary>
    public static DateTimeOffset GetArrival(string file)
    {
        if (OperatingSystem.IsLinux() && FileStatus.Of(file)?.Changed is { } changed)
            return DateTimeOffset.FromUnixTimeSeconds(changed.Seconds).AddTicks(changed.Nanoseconds / TimeSpan.NanosecondsPerTick);

        return new[] { File.GetCreationTimeUtc(file), File.GetLastWriteTimeUtc(file) }.Max();
    }

    private static IEnumerable<string> ListSlides(string folder) => Directory.EnumerateFiles(folder, "*", Search)
        .Where(file => SlideEndings.All.Contains(Path.GetExtension(file)))
        .Where(file => SkippedNames.OfPath(Path.GetRelativePath(folder, file)) is null);
}
