namespace Lamella.Storage.Tests;

public class DurableFileTests : FolderTests
{
    [Fact]
    public void A_file_is_replaced_as_a_whole_and_missing_folders_are_made()
    {
        var path = PathOf("a", "b", "file");
        DurableFile.Replace(path, file => file.Write("a long first content"u8));
        File.WriteAllText(path + ".part", "left by a crash, and longer than what comes next");
        DurableFile.Replace(path, file => file.Write("second"u8));
        Assert.Equal("second", File.ReadAllText(path));
        Assert.Equal([path], Directory.EnumerateFiles(Folder, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public void A_private_file_is_for_its_owner_alone_from_its_first_byte_on()
    {
        const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        File.WriteAllText(PathOf("file.part"), "left by a crash");
        DurableFile.Replace(PathOf("file"), stream =>
        {
            stream.Write("secret"u8);
            stream.Flush();
            AssertMode(Owner, PathOf("file.part"));
        });
        AssertMode(Owner, PathOf("file"));
        DurableFile.CreateFolder(PathOf("a", "b"));
        AssertMode(Owner | UnixFileMode.UserExecute, PathOf("a"));
        AssertMode(Owner | UnixFileMode.UserExecute, PathOf("a", "b"));

        static void AssertMode(UnixFileMode mode, string path)
        {
            if (!OperatingSystem.IsWindows())
                Assert.Equal(mode, File.GetUnixFileMode(path));
        }
    }

    [Fact]
    public void The_old_file_is_there_while_the_new_one_is_written_and_after_a_fault_in_it()
    {
        var path = PathOf("file");
        DurableFile.Replace(path, file => file.Write("old"u8));
        Assert.Throws<InvalidOperationException>(() => DurableFile.Replace(path, file =>
        {
            file.Write("half"u8);
            file.Flush();
            Assert.Equal("old", File.ReadAllText(path));
            throw new InvalidOperationException();
        }));
        Assert.Equal("old", File.ReadAllText(path));
        Assert.Equal([path], Directory.EnumerateFiles(Folder));
    }

    [Fact]
    public void Without_room_the_old_file_stays_and_nothing_is_left_of_the_new_one()
    {
        using var disk = new SmallDisk(kilobytes: 256);
        var path = Path.Combine(disk.Folder, "file");
        DurableFile.Replace(path, file => file.Write("old"u8));
        disk.Fill(leave: 8192);
        Assert.ThrowsCode(ErrorCodes.DiskFull, () => DurableFile.Replace(path, file => file.Write(new byte[200_000])), $"'{path}'");
        Assert.Equal("old", File.ReadAllText(path));
        Assert.Equal([path], Directory.EnumerateFiles(disk.Folder));
        Assert.ThrowsCode(ErrorCodes.DiskFull,
            () => DurableFile.Write(Path.Combine(disk.Folder, "other"), file => file.Write(new byte[200_000])));
    }

    [Fact]
    public void A_folder_gets_its_name_when_its_files_are_in_it()
    {
        DurableFile.CreateFolder(PathOf("run", "filling"));
        DurableFile.Write(PathOf("run", "filling", "file"), file => file.Write("content"u8));
        DurableFile.PlaceFolder(PathOf("run", "filling"), PathOf("run", "round-1"));
        Assert.Equal("content", File.ReadAllText(PathOf("run", "round-1", "file")));
        Assert.Single(Directory.EnumerateFileSystemEntries(PathOf("run")));
    }

    [Fact]
    public void What_is_removed_is_gone_with_all_that_is_in_it_and_what_is_not_there_is_no_fault()
    {
        DurableFile.CreateFolder(PathOf("run", "inner"));
        DurableFile.Write(PathOf("run", "inner", "file"), file => file.Write("content"u8));
        DurableFile.Write(PathOf("run", "other"), file => file.Write("content"u8));
        DurableFile.Delete(PathOf("run", "inner"));
        Assert.Equal([PathOf("run", "other")], Directory.EnumerateFileSystemEntries(PathOf("run")));
        DurableFile.Delete(PathOf("run", "other"));
        Assert.Empty(Directory.EnumerateFileSystemEntries(PathOf("run")));
        DurableFile.Delete(PathOf("run", "other"));
        DurableFile.Delete(PathOf("never", "there"));
    }
}
