using System.Runtime.InteropServices;

namespace Lamella.Pathology.Tests;

public sealed class BundledLibrariesTests : FolderTests
{
    private const string Libraries = "/usr/lib/x86_64-linux-gnu";

    [Fact]
    public void A_program_that_was_not_installed_from_a_bundle_has_none() => Assert.Equal(0, BundledLibraries.Load(Folder));

    [Fact]
    public void The_last_of_the_list_is_the_slide_library()
    {
        if (!File.Exists(Path.Combine(Libraries, "libopenslide.so.0")))
            throw new SkipTestException("libopenslide0 is not installed");
        Lay("libz.so.1", "libopenslide.so.0");
        Assert.True(NativeLibrary.TryGetExport(BundledLibraries.Load(Folder), "openslide_get_version", out _));
    }

    [Fact]
    public void One_that_cannot_be_loaded_is_named_with_the_cause()
    {
        Lay();
        File.WriteAllText(PathOf(BundledLibraries.FolderName, "broken.so"), "no library");
        File.WriteAllLines(PathOf(BundledLibraries.FolderName, BundledLibraries.OrderName), ["broken.so"]);
        var fault = Assert.Throws<DllNotFoundException>(() => BundledLibraries.Load(Folder));
        Assert.EndsWith("broken.so: file too short", LoaderFault.Describe(fault));
    }

    private void Lay(params string[] names)
    {
        Directory.CreateDirectory(PathOf(BundledLibraries.FolderName));
        foreach (var library in names)
            File.Copy(Path.Combine(Libraries, library), PathOf(BundledLibraries.FolderName, library));
        File.WriteAllLines(PathOf(BundledLibraries.FolderName, BundledLibraries.OrderName), names);
    }
}
