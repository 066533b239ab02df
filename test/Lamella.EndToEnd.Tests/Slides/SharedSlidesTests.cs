namespace Lamella.EndToEnd.Tests;

/// <summary>Extraction by several processes, here and on a cluster, as its commands are given.</summary>
[Collection(nameof(OnCluster))]
public sealed class SharedSlidesTests(SlurmCluster cluster) : FolderTests
{
    private const int Slides = 8;

    [Fact]
    public async Task Workers_here_are_ended_and_a_repeated_command_continues_on_the_cluster()
    {
        // Of two jobs, one never gets a node.
        new SiteSettings { Cluster = cluster.HoldJobsIf($"mkdir '{PathOf("built", "held")}'") }.Write(PathOf("site.json"));
        var built = PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = PathOf("built"), Slides = Slides, Width = 2400 });

        // A list of files stands for its folder.
        File.WriteAllText(PathOf("built", "slides", "dicomdir"), "");
        Assert.Equal(0, (await LamellaCommand.RunAsync(Extract("alone", "dicomdir"))).Exit);

        // The same key, or slides would have other names.
        Directory.CreateDirectory(PathOf("shared", "private"));
        File.Copy(PathOf("alone", "private", "pseudonym.key"), PathOf("shared", "private", "pseudonym.key"));

        // Two slides arrive later, so that the cluster has work however late the signal comes.
        var late = built.Take(2).Select(slide => slide.File).ToList();
        late.ForEach(file => File.Move(file, file + ".part"));
        using (var here = LamellaProcess.Start([.. Extract("shared"), "--workers", "2"]))
        {
            await here.RunUntilAsync(() => CountFinished() > 0);
            Assert.True(await here.EndAsync() == 2 || Rows("shared").Count == Slides - late.Count);
        }

        Assert.NotEqual(0, CountFinished() + Rows("shared").Count);
        late.ForEach(file => File.Move(file + ".part", file));
        var known = cluster.JobNames();
        var (exit, _, errors) = await LamellaCommand.RunAsync([.. Extract("shared"), "--workers", "2", "--cluster", PathOf("site.json")]);

        Assert.True(exit == 0, errors);
        var states = cluster.JobNames().Except(known).Select(cluster.GetState).ToList();
        Assert.Equal(2, states.Count);
        Assert.DoesNotContain("PENDING", states);
        Assert.Equal(Rows("alone"), Rows("shared"));
        Assert.Equal(File.ReadAllText(PathOf("alone", "slides.csv")), File.ReadAllText(PathOf("shared", "slides.csv")));
        Assert.Equal(["alone", "built", "shared"], Directory.GetDirectories(PathOf()).Select(Path.GetFileName).Order());
    }

    private string[] Extract(string store, string list = "") =>
        ["slides", "extract", LamellaCommand.Unconfined, PathOf("built", "slides", list), "--out", PathOf(store)];

    /// <summary>Counts the slides whose row a worker has written.</summary>
    private int CountFinished()
    {
        try
        {
            return Directory.GetFiles(PathOf("shared", "private", "queues"), "*.json", SearchOption.AllDirectories).Length;
        }
        catch (DirectoryNotFoundException)
        {
            return 0;
        }
    }

    private List<(string, string, string, int)> Rows(string store)
    {
        using var opened = SlideStore.OpenForReading(PathOf(store));
        return [.. opened.Catalogue.Slides().Select(row => (row.File, row.Slide, row.BagSha256, row.TilesInBag))];
    }
}
