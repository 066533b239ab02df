namespace Lamella.EndToEnd.Tests;

/// <summary>Disks that are full or read-only, and files that this user may not read.</summary>
public sealed class SlideDiskTests : FolderTests
{
    [Fact]
    [Trait("Tier", "long")]
    public async Task A_full_disk_is_said_and_extraction_goes_on_when_there_is_room()
    {
        var slides = Directory.CreateDirectory(PathOf("slides")).FullName;
        foreach (var quality in new[] { "a", "b", "c", "d" })
            Good(slides, quality);
        using var disk = new SmallDisk(kilobytes: 160);

        var (exit, _, errors) = await LamellaCommand.RunAsync("slides", "extract", LamellaCommand.Unconfined, slides, "--out", disk.Folder);
        Assert.Equal(1, exit);
        Assert.Matches("(?m)^LML5002", errors);

        disk.Resize(kilobytes: 65_536);
        Assert.Equal(0, (await LamellaCommand.RunAsync("slides", "extract", LamellaCommand.Unconfined, slides, "--out", disk.Folder)).Exit);
        using var opened = SlideStore.OpenForReading(disk.Folder);
        Assert.Equal(4, opened.Catalogue.Slides().Count(slide => slide.BagSha256.Length > 0));
    }

    [Fact]
    public async Task A_read_only_share_is_only_read()
    {
        using var disk = new SmallDisk(kilobytes: 65_536);
        var share = Directory.CreateDirectory(disk.Folder).FullName;
        Good(share, "slide");
        disk.MakeReadOnly();

        Assert.Equal(0,
            (await LamellaCommand.RunAsync("slides", "extract", LamellaCommand.Unconfined, share, "--out", PathOf("store"))).Exit);

        Assert.Equal(["slide.tif"], Directory.GetFileSystemEntries(share).Select(Path.GetFileName));
        var (exit, _, errors) = await LamellaCommand.RunAsync("slides", "extract", LamellaCommand.Unconfined,
            share, "--out", Path.Combine(share, "store"));
        Assert.Equal(1, exit);
        Assert.Matches("(?m)^LML5002", errors);
    }

    [Fact]
    public async Task A_folder_without_slides_leaves_no_store()
    {
        var tables = Directory.CreateDirectory(PathOf("tables")).FullName;
        File.WriteAllText(Path.Combine(tables, "clinical.csv"), "patient\nA001\n");

        var (exit, _, errors) =
            await LamellaCommand.RunAsync("slides", "extract", LamellaCommand.Unconfined, tables, "--out", PathOf("store"));

        Assert.Equal(1, exit);
        Assert.Contains(ErrorCodes.FileMissing, errors);
        Assert.False(Directory.Exists(PathOf("store")));
    }

    /// <summary>Rights bind only users other than root, so the program runs as nobody.</summary>
    [Fact]
    public async Task Files_that_may_not_be_read_are_said_and_the_others_extracted()
    {
        var nobody = new[] { "setpriv", "--reuid=65534", "--regid=65534", "--clear-groups" };
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess
            || !Runs(nobody[0], [.. nobody[1..], "test", "-r", Path.Combine(AppContext.BaseDirectory, "Lamella.Cli.dll")]))
            throw new SkipTestException("needs root on Linux, setpriv, and a build that others may read");
        Assert.True(Runs("chmod", ["755", Folder]));
        var slides = Directory.CreateDirectory(PathOf("slides")).FullName;
        Good(slides, "open");
        File.Copy(Path.Combine(slides, "open.tif"), Path.Combine(slides, "closed.tif"));
        Assert.True(Runs("chmod", ["600", Path.Combine(slides, "closed.tif")]));
        Directory.CreateDirectory(Path.Combine(slides, "locked"));
        Assert.True(Runs("chmod", ["700", Path.Combine(slides, "locked")]));
        Assert.True(Runs("chmod", ["644", Path.Combine(slides, "open.tif")]));
        Directory.CreateDirectory(PathOf("out"));
        Assert.True(Runs("chown", ["65534", PathOf("out")]));

        var (exit, output, errors) = await LamellaProcess.RunAsAsync(nobody, "slides", "extract", LamellaCommand.Unconfined, slides,
            "--out", PathOf("out", "store"));

        Assert.True(exit == 4, errors);
        Assert.Contains("not-permitted", output);
        Assert.Contains("locked", output);
        using var opened = SlideStore.OpenForReading(PathOf("out", "store"));
        Assert.Equal(["open.tif"],
            opened.Catalogue.Slides().Where(slide => slide.BagSha256.Length > 0).Select(slide => Path.GetFileName(slide.File)));
    }

    /// <summary>Slides that differ in a few bytes, so that they are not duplicates.</summary>
    private static void Good(string slides, string name)
    {
        new SlideZoo(slides).Good(name + ".tif");
        File.AppendAllText(Path.Combine(slides, name + ".tif"), name);
    }

    private static bool Runs(string program, string[] arguments) => ProgramRun.Of(program, arguments).Exit == 0;
}
