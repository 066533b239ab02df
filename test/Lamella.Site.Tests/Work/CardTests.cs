namespace Lamella.Site.Tests;

/// <summary>When a worker sees the machine's graphics cards.</summary>
public sealed class CardTests : FolderTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_a_job_that_needs_cards_sees_them_and_their_runtime(bool isAsked)
    {
        var runtime = PathOf("cuda");
        Directory.CreateDirectory(runtime);
        var spec = new SlidesJob { Slides = Folder, Encoders = Folder, CudaRuntime = isAsked ? runtime : null };
        var job = new JobFolder(PathOf("job"));
        job.WriteJob(spec, new Dictionary<string, string>());

        // Any program that ends well stands in for bwrap, because only its arguments are read.
        var start = WorkerSandbox.Detect("/bin/true").StartOf(new WorkerCommand("/bin/true", []), job, PathOf("site"), null,
            WorkerLimits.Of(spec));

        var mounts = start.ArgumentList.Zip(start.ArgumentList.Skip(1)).ToList();
        Assert.Equal(isAsked, mounts.Contains(("--dev-bind-try", "/dev/nvidia0")));
        Assert.Equal(isAsked, mounts.Contains(("--ro-bind-try", runtime)));
        Assert.Equal(isAsked, mounts.Contains(("--ro-bind-try", "/sys/module/nvidia")));

        // These also show network addresses and the names of containers.
        Assert.DoesNotContain(mounts, m => m.Second is "/sys" or "/sys/devices" or "/sys/class" or "/sys/fs" or "/sys/kernel"
            || m.Second.StartsWith("/sys/devices/pci", StringComparison.Ordinal));
        Assert.Equal(isAsked, start.ArgumentList.Any(word => word.Contains("ulimit -v unlimited", StringComparison.Ordinal)));
        Assert.Equal(isAsked, start.ArgumentList.Any(word => word.Contains("nvidia", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("2,5", null, "2,5")]
    [InlineData("2,5", 0, "2")]
    [InlineData("2,5", 3, "5")]
    [InlineData("", 1, "")]
    [InlineData(null, null, null)]
    public void Workers_of_one_machine_take_the_allotted_cards_in_turn(string? allotted, int? place, string? cards) =>
        Assert.Equal(cards, CardView.Choose(allotted, place));

    [Theory]
    [InlineData("CUDA_VISIBLE_DEVICES=3", "3")]
    [InlineData("-u CUDA_VISIBLE_DEVICES", "none")]
    public void A_job_on_a_cluster_has_the_cards_of_its_node_and_not_those_of_the_site(string node, string cards)
    {
        var start = new System.Diagnostics.ProcessStartInfo("/bin/sh", ["-c", "echo ${CUDA_VISIBLE_DEVICES-none}"]);
        start.Environment[CardView.Variable] = "0";
        var files = new ClusterFiles(PathOf("job"));
        files.Create(Folder, ClusterScript.Write(start, []));
        File.WriteAllText(PathOf(ClusterScript.Current), "job");

        ProgramRun.Of("env", [.. node.Split(' '), files.Script]);

        Assert.Equal([cards], File.ReadAllLines(PathOf("job", ClusterScript.Lines)));
    }

    [Fact]
    public void A_site_that_is_to_train_on_a_missing_card_says_so_when_it_reads_its_settings()
    {
        File.WriteAllText(PathOf("site.json"), """{ "device": "cpu" }""");
        Assert.Null(SiteSettings.Read(PathOf("site.json")).FindCudaRuntime());
        File.WriteAllText(PathOf("site.json"), """{ "device": "cuda" }""");
        var home = Environment.GetEnvironmentVariable(LamellaHome.Variable);
        Environment.SetEnvironmentVariable(LamellaHome.Variable, Folder);
        try
        {
            Assert.ThrowsCode(ErrorCodes.EngineUnavailable, () => SiteSettings.Read(PathOf("site.json")));
        }
        finally
        {
            Environment.SetEnvironmentVariable(LamellaHome.Variable, home);
        }
    }
}
