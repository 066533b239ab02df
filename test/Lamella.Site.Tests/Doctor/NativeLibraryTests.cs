namespace Lamella.Site.Tests;

/// <summary>What people read when a native library does not load.</summary>
public sealed class NativeLibraryTests : FolderTests
{
    [Fact]
    public void A_damaged_library_is_an_error_in_the_words_of_the_loader()
    {
        File.WriteAllText(PathOf("libcut.so"), "cut");
        var thrown = Assert.Throws<DllNotFoundException>(() => LoaderFault.Load(PathOf("libcut.so")));

        var fault = LoaderFault.Find(new TypeInitializationException("Reader", thrown))!;

        Assert.Equal($"A native library does not load: {PathOf("libcut.so")}: file too short.", fault.Fault);
        Assert.Contains("container", fault.Remedy);
        Assert.Null(LoaderFault.Find(new InvalidOperationException()));
    }

    [Fact]
    public void A_library_that_is_not_installed_has_no_further_cause() =>
        Assert.True(LoaderFault.IsAbsent("libnone.so.1", LoaderFault.Describe(Record.Exception(() => LoaderFault.Load("libnone.so.1"))!)));

    [Theory]
    [InlineData("/lib64/libc.so.6: version `GLIBC_2.34' not found (required by /app/libsums.so)")]
    [InlineData("libstdc++.so.6: cannot open shared object file: No such file or directory")]
    public void The_cause_is_found_among_the_places_that_were_tried(string cause)
    {
        const string Absent = "cannot open shared object file: No such file or directory";
        var thrown = new DllNotFoundException($"Unable to load 'sums':\n/app/sums.so: {Absent}\n{cause}\n/app/libsums: {Absent}\n");
        Assert.Equal(cause, LoaderFault.Describe(thrown));
    }

    [Theory]
    [InlineData("apt-get", "apt-get install libopenslide0.")]
    [InlineData("dnf", "EPEL: dnf install openslide.")]
    [InlineData("zypper", "zypper install libopenslide0.")]
    [InlineData("pacman", "package of openslide.")]
    public void The_remedy_uses_the_package_manager_of_the_system(string manager, string ending)
    {
        File.WriteAllText(PathOf(manager), "");
        Assert.EndsWith(ending, SystemPackage.OpenSlide.AdviseOnLinux(Folder));
    }

    [Fact]
    public async Task The_doctor_repeats_what_the_worker_found()
    {
        var sent = new SelfTest(null, null) { OpenSlideFault = "No cairo.", LibraryFaults = ["No libvips.", "No SQLite."] };
        var received = Task.FromResult(JsonSerializer.Deserialize<SelfTest>(JsonSerializer.Serialize(sent))!);

        var libraries = await new LibrariesCheck(() => received).RunAsync(default);

        Assert.Equal(HealthVerdict.Fail, libraries.Verdict);
        Assert.Equal("No libvips. No SQLite.", libraries.Found);
        Assert.Equal("No cairo.", (await new SlideLibraryCheck(() => received).RunAsync(default)).Found);
    }
}
