namespace Lamella.Bundles.Tests;

public sealed class OldestSystemTests : FolderTests
{
    private static readonly string Packaged = Path.Combine(AppContext.BaseDirectory, "runtimes", "linux-x64", "native");

    [Theory]
    [InlineData("GLIBC_2.4", false)]
    [InlineData("GLIBC_2.34", false)]
    [InlineData("GLIBC_2.35", true)]
    [InlineData("GLIBC_ABI_DT_RELR", true)]
    [InlineData("GLIBCXX_3.4.29", false)]
    [InlineData("GLIBCXX_3.4.30", true)]
    [InlineData("CXXABI_1.3.15", true)]
    [InlineData("LIBTIFF_4.5", false)]
    public void Versions_are_compared_by_their_numbers(string name, bool isTooNew) => Assert.Equal(isTooNew, OldestSystem.IsTooNew(name));

    [Fact]
    public void The_libraries_of_all_packages_fit() => OldestSystem.Require(Packaged);

    [Fact]
    public void A_library_that_needs_a_newer_glibc_stops_the_bundle()
    {
        var image = File.ReadAllBytes(Path.Combine(Packaged, "libe_sqlite3.so"));
        "GLIBC_2.38"u8.CopyTo(image.AsSpan(image.AsSpan().IndexOf("GLIBC_2.14"u8)));
        File.WriteAllBytes(PathOf("libnew.so"), image);
        File.WriteAllText(PathOf("notes.txt"), "GLIBC_2.40");

        var fault = Assert.Throws<LamellaException>(() => OldestSystem.Require(Folder));

        Assert.EndsWith(": libnew.so needs GLIBC_2.38.", fault.Fault);
    }
}
