using Microsoft.Data.Sqlite;

namespace Lamella.Pathology.Tests;

/// <summary>An error about a file names its path, its role and the true cause.</summary>
public sealed class FileFaultTests : FolderTests
{
    [Theory]
    [InlineData(10, 3850, ErrorCodes.LocksMissing, "flock")]
    [InlineData(10, 2314, ErrorCodes.LocksMissing, "flock")]
    [InlineData(5, 5, ErrorCodes.StoreUnusable, "lock service")]
    [InlineData(8, 8, ErrorCodes.StoreUnusable, "may read and write")]
    [InlineData(10, 266, ErrorCodes.StoreUnusable, "network share")]
    [InlineData(13, 13, ErrorCodes.DiskFull, "Free some disk space")]
    [InlineData(26, 26, ErrorCodes.StoreUnusable, "backup")]
    public void Each_error_of_the_catalogue_has_its_own_remedy(int primary, int extended, string code, string remedy)
    {
        var fault = CatalogueFaults.Explain("store/catalogue.db", new SqliteException("failed", primary, extended));

        Assert.Equal(code, fault.Code);
        Assert.Contains("the store's catalogue 'store/catalogue.db'", fault.Fault);
        Assert.Contains(remedy, fault.Remedy);
    }

    [Fact]
    public void Only_a_held_lock_is_blamed_on_another_program()
    {
        var store = PathOf("store");
        using (SlideStore.OpenForWriting(store, new()))
            Assert.ThrowsCode(ErrorCodes.StoreUnusable, () => SlideStore.OpenForWriting(store, new()), "Another program");

        Assert.False(FileLocks.IsHeld(new IOException("No space left on device", hresult: 28)));
    }

    [Fact]
    public void A_file_system_that_cannot_flush_folders_stops_nothing() => Disk.FlushFolder("/proc/self");

    [Fact]
    public void A_folder_with_fixed_permissions_is_not_called_unwritable()
    {
        if (!OperatingSystem.IsLinux())
            return;

        Assert.ThrowsCode(ErrorCodes.DiskFull, () => Disk.MakePrivate("/proc/self/task", "output folder", "Name another."),
            "output folder '/proc/self/task'", "belongs to another user");
    }

    [Fact]
    public void An_unexplained_error_has_the_path_and_the_innermost_role()
    {
        FileRole[] roles = [new("--out", Folder), new("--table", PathOf("tables")), new("--other", PathOf("tab"))];
        var missing = Record.Exception(() => File.ReadAllText(PathOf("tables", "a.csv")))!;

        var fault = FileFaults.Find(missing, roles)!;

        Assert.EndsWith($"'{PathOf("tables", "a.csv")}'. This path belongs to --table.", fault.Fault);
        Assert.Null(FileFaults.Find(new InvalidOperationException(), roles));
    }

    [Theory]
    [InlineData(28, "Free some space")]
    [InlineData(30, "writable disk")]
    [InlineData(122, "quota")]
    public void A_disk_that_takes_nothing_has_the_remedy_of_its_cause(int error, string remedy) =>
        Assert.Contains(remedy, FileFaults.Find(new IOException($"Failed : '{PathOf("a")}'", error), [])!.Remedy);

    [Fact]
    public void An_error_in_a_work_folder_names_the_temporary_folder()
    {
        var folder = TemporarySpace.CreateFolder();
        Directory.Delete(folder);
        var file = Path.Combine(folder, "job.json");
        var full = new IOException($"No space left on device : '{file}'", hresult: 28);

        Assert.All([FileFaults.Find(full, [])!, Disk.CreateDiskFullException(file, full)], fault =>
        {
            Assert.StartsWith($"The temporary folder '{Path.GetDirectoryName(folder)}'", fault.Fault);
            Assert.Equal(TemporarySpace.Remedy, fault.Remedy);
        });
    }
}
