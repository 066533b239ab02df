namespace Lamella.EndToEnd.Tests;

public sealed class PrivateFileTests : FolderTests
{
    [Fact]
    public async Task Whatever_the_shells_mask_is_only_its_user_can_read_what_a_command_writes()
    {
        string[] openMask = ["sh", "-c", "umask 000 && exec \"$@\"", "sh"];
        new SlideZoo(Directory.CreateDirectory(PathOf("slides")).FullName).Good("A007.tif");

        var (exit, _, errors) = await LamellaProcess.RunAsAsync(openMask, "slides", "extract", LamellaCommand.Unconfined, PathOf("slides"),
            "--out", PathOf("out", "store"));

        Assert.True(exit == 0, errors);
        var written = new DirectoryInfo(PathOf("out")).GetFileSystemInfos("*", SearchOption.AllDirectories);
        Assert.Contains(written, entry => entry.Extension == ".h5");
        Assert.All(written, entry => Assert.Equal(0, (int)entry.UnixFileMode & 0b000_111_111));
    }
}
