namespace Lamella.EndToEnd.Tests;

/// <summary>Extraction as a real process that is killed at any moment.</summary>
public sealed class SlideRestartTests : FolderTests
{
    private const int Slides = 12;

    /// <summary>With one reader, so many slides are under way at once.</summary>
    private const int SlidesAtOnce = 3;

    private readonly string slides;

    public SlideRestartTests()
    {
        var built = PaintedSlideBuilder.Build(
            new PaintedSlideOptions { OutputFolder = PathOf("built"), Slides = Slides, Width = 2400 });
        slides = Path.GetDirectoryName(built[0].File)!;
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Killed_again_and_again_it_ends_in_the_same_bags_and_repeats_only_the_slides_under_way()
    {
        Assert.Equal(0, (await LamellaCommand.RunAsync(Extract("undisturbed"))).Exit);
        // The same key, or slides would have other names.
        Directory.CreateDirectory(PathOf("killed", "private"));
        File.Copy(PathOf("undisturbed", "private", "pseudonym.key"), PathOf("killed", "private", "pseudonym.key"));

        foreach (var bags in (int[])[1, 6])
        {
            using var extraction = LamellaProcess.Start(Extract("killed"));
            await extraction.RunUntilAsync(() => Bags("killed").Count >= bags);
            await extraction.KillAsync();

            var before = Bags("killed");
            var finished = Rows("killed").Where(row => row.BagSha256.Length > 0).Select(row => row.Slide).ToHashSet();
            // A bag may be on the disk whose row is not: never the other way round.
            Assert.InRange(before.Count - finished.Count, 0, SlidesAtOnce);
            using (var again = LamellaProcess.Start(Extract("killed")))
            {
                await again.RunUntilAsync(() => Bags("killed").Count >= Math.Min(Slides, before.Count + 1));
                await again.KillAsync();
            }

            // What was finished is not made again.
            var kept = before.Where(bag => finished.Contains(Path.GetFileNameWithoutExtension(bag.Key))).ToList();
            Assert.Equal(finished.Count, kept.Count);
            Assert.All(kept, bag => Assert.Equal(bag.Value, Bags("killed")[bag.Key]));
        }

        Assert.Equal(0, (await LamellaCommand.RunAsync(Extract("killed"))).Exit);
        Assert.Equal(Slides, Rows("killed").Count(row => row.BagSha256.Length > 0));
        Assert.Equal(Rows("undisturbed").Select(row => (row.File, row.Slide, row.BagSha256, row.TilesInBag)),
            Rows("killed").Select(row => (row.File, row.Slide, row.BagSha256, row.TilesInBag)));
        Assert.Empty(Directory.GetFiles(PathOf("killed"), "*.tmp", SearchOption.AllDirectories));
        Assert.Equal(File.ReadAllText(PathOf("undisturbed", "slides.csv")), File.ReadAllText(PathOf("killed", "slides.csv")));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_worker_that_dies_is_started_again_and_all_slides_are_extracted()
    {
        using var extraction = LamellaProcess.Start(Extract("again"));
        await extraction.RunUntilAsync(() => Bags("again").Count > 0);
        ProgramRun.Of("pkill", ["-KILL", "-P", $"{extraction.Id}"]);
        var (exit, _, errors) = await extraction.WaitAsync();
        Assert.Equal(0, exit);
        Assert.Contains(ErrorCodes.WorkerDied, errors);
        Assert.Equal(Slides, Rows("again").Count(row => row.BagSha256.Length > 0));
    }

    private string[] Extract(string store) =>
        ["slides", "extract", LamellaCommand.Unconfined, slides, "--out", PathOf(store), "--readers", "1"];

    /// <summary>Finished bags and when each was written.</summary>
    private SortedDictionary<string, DateTime> Bags(string store)
    {
        var path = PathOf(store, "bags");
        return Directory.Exists(path) ? new(Directory.GetFiles(path, "*.h5").ToDictionary(file => file, File.GetLastWriteTimeUtc)) : [];
    }

    private IReadOnlyList<SlideRecord> Rows(string store)
    {
        using var opened = SlideStore.OpenForReading(PathOf(store));
        return opened.Catalogue.Slides();
    }
}
