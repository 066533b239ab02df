namespace Lamella.Site.Tests;

/// <summary>What a shared machine, such as a cluster's login node, offers a worker.</summary>
public sealed class MachineLimitTests : FolderTests
{
    [Theory]
    [InlineData(WorkerExitCodes.OverTime, 600, 1, "600 s of processor time")]
    [InlineData(WorkerExitCodes.Killed, 600, 700, "600 s of processor time")]
    [InlineData(WorkerExitCodes.Killed, 600, 500, null)]
    [InlineData(WorkerExitCodes.Killed, null, 700, null)]
    [InlineData(139, 600, 700, null)]
    [InlineData(WorkerExitCodes.FileTooLarge, null, 1, "ulimit -f")]
    public void A_limit_is_named_only_if_it_can_have_ended_the_worker(int exit, int? maxSeconds, int possibleSeconds, string? cause)
    {
        TimeSpan? maxTime = maxSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : null;

        var limit = MachineLimit.Find(exit, maxTime, TimeSpan.FromSeconds(possibleSeconds));

        Assert.Equal(cause is null, limit is null);
        Assert.Contains(cause ?? "", limit?.Cause ?? "");
    }

    [Fact]
    public void A_small_temporary_folder_is_named()
    {
        var folder = TemporarySpace.CreateFolder();
        Directory.Delete(folder);
        var free = 1000L;
        var watch = new DiskMonitor(folder, maxBytes: 1_000_000, _ => free);
        free = 100;

        Assert.Contains($"the temporary folder '{TemporarySpace.Root}'", watch.GetBlockingReason());
        Assert.Equal(TemporarySpace.Remedy, watch.ReachedLimit!.Remedy);
    }

    [Theory]
    [InlineData("libopenslide.so.0", true)]
    [InlineData("libopenslide.so.1", true)]
    [InlineData("libother.so.1", false)]
    public void A_module_of_OpenSlide_is_passed_on_with_its_dependencies(string library, bool isPassed)
    {
        if (OperatingSystem.IsWindows())
            return;
        var module = CreateFolderWith("module", library);
        var dependency = CreateFolderWith("tiff", "libtiff.so.6");
        var data = CreateFolderWith("data", "patients.csv");

        var folders = SlideLibraryFolders.List($"{dependency}::relative:{data}:{PathOf("missing")}:{module}");

        Assert.Equal(isPassed ? [dependency, module] : [], folders);
    }

    private string CreateFolderWith(string name, string file)
    {
        Directory.CreateDirectory(PathOf(name));
        File.WriteAllBytes(PathOf(name, file), []);
        return RealPath.Of(PathOf(name));
    }
}
