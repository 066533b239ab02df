using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>
/// Extracts slides from a folder, from Orthanc and from S3: a few of 8,192 pixels for the time, and many of 512 for the scratch space. The
/// servers share this machine's processors.
/// </summary>
internal sealed class ArchiveBenchmark : IBenchmark
{
    private const int LargeCount = 12, SmallCount = 200;
    private const double MaxRatio = 1.2;

    public string Name => "archive";

    public string Summary => $"time for {LargeCount} slides from Orthanc and S3 against local files; scratch space for {SmallCount}";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) =>
    [
        .. RunAsync(Path.Combine(scratch, "large"), LargeCount, isTimed: true).GetAwaiter().GetResult(),
        .. RunAsync(Path.Combine(scratch, "small"), SmallCount, isTimed: false).GetAwaiter().GetResult(),
    ];

    private static async Task<IReadOnlyList<BenchmarkRow>> RunAsync(string folder, int count, bool isTimed)
    {
        var (slides, policy) = (Path.Combine(folder, "buckets", "slides"), Path.Combine(folder, "policy.yaml"));
        Parallel.For(1, count + 1, number => ArchiveSlides.Write(slides, number, levels: isTimed ? 5 : 1));
        ArchiveSlides.WriteTable(Path.Combine(folder, "table.csv"), count);
        var sizes = new DirectoryInfo(slides).GetDirectories().Select(slide => slide.GetFiles().Sum(file => file.Length) / 1e6).ToList();
        var (local, title) = (await ExtractAsync(folder, "local", slides), $"archive/{count} slides");
        List<BenchmarkRow> rows = [BenchmarkRow.Plain(title, sizes.Sum(), "MB"), BenchmarkRow.Plain($"{title}, local", local.Seconds, "s")];
        using (var orthanc = await ArchiveServer.StartOrthancAsync(Path.Combine(folder, "state"), slides))
            await CompareAsync("Orthanc", ArchiveServer.NameOrthanc(orthanc.Port));
        if (isTimed)
        {
            using var s3 = await ArchiveServer.StartS3Async(Path.Combine(folder, "buckets"));
            await CompareAsync("S3", ArchiveServer.NameBucket(s3.Port, "slides"));
        }

        return rows;

        async Task CompareAsync(string name, string archive)
        {
            await File.WriteAllTextAsync(policy, archive);
            var (seconds, peak, bags) = await ExtractAsync(folder, name, "archive:pacs", "--policy", policy);
            var (row, ratio) = ($"{title}, {name}", seconds / local.Seconds);
            rows.AddRange(
                isTimed ? BenchmarkRow.AtMost(row, ratio, "times local", MaxRatio) : BenchmarkRow.Plain(row, ratio, "times local"),
                BenchmarkRow.AtMost($"{row}, scratch space", peak / 1e6, "MB", new SlideArchive(name).AtOnce * sizes.Max()),
                BenchmarkRow.AtMost($"{row}, missing or different", count - bags.Intersect(local.Bags).Count(), "bags", most: 0));
        }
    }

    /// <summary>Counts the bytes of the fetched slides; 0 if one is deleted meanwhile.</summary>
    private static long Measure(FetchFolder scratch)
    {
        try
        {
            var folder = new DirectoryInfo(scratch.Fetched);
            return folder.Exists ? folder.GetDirectories().SelectMany(slide => slide.GetFiles()).Sum(file => file.Length) : 0;
        }
        catch (IOException)
        {
            return 0;
        }
    }

    private static async Task<(double Seconds, long Peak, List<string> Bags)> ExtractAsync(string folder, string name,
        params string[] source)
    {
        var (store, watch, peak) = (ArchiveSlides.CreateStore(Path.Combine(folder, name)), Stopwatch.StartNew(), 0L);
        using var command = LamellaProcess.Start(["slides", "extract", .. source, "--table", Path.Combine(folder, "table.csv"),
            "--out", store, $"--unconfined={!ConfinedWorker.HasSandbox}"]);
        var ended = command.WaitAsync();
        while (!await ended.EndsWithinAsync(TimeSpan.FromMilliseconds(50), TimeProvider.System))
            peak = Math.Max(peak, Measure(new FetchFolder(FetchFolder.For(store))));
        var (exit, output, errors) = await ended;
        return exit == 0 ? (watch.Elapsed.TotalSeconds, peak, ArchiveSlides.HashBags(store))
            : throw new InvalidOperationException(output + errors);
    }
}
