namespace Lamella.Architecture.Tests;

/// <summary>What stops a user's first build, and what must not.</summary>
public sealed class FirstBuildTests
{
    [Fact]
    public void Advisories_and_their_absence_are_no_errors()
    {
        var allowed = RunBuild("-getProperty:WarningsNotAsErrors").Output.Trim().Split(';');

        Assert.All(Enumerable.Range(1900, 6), number => Assert.Contains($"NU{number}", allowed));
    }

    [Fact]
    public void A_platform_without_a_tensor_engine_is_refused_before_packages_are_fetched()
    {
        var run = RunBuild("-t:CollectPackageReferences", "-p:NETCoreSdkPortableRuntimeIdentifier=linux-arm64");

        Assert.Equal(1, run.Exit);
        Assert.Contains("does not run on linux-arm64", run.Text);
    }

    [Fact]
    public void The_launcher_continues_if_OpenSlide_cannot_be_installed()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The launcher checks packages only on Linux.");
        const string Script = """
            source "$0/prerequisites.sh"
            source "$0/package-names.sh"
            ldconfig() { echo libstdc++.so.6 libgcc_s.so.1 libssl.so.3; }
            apt-get() { return 1; }
            require_system_packages
            """;

        var run = ProgramRun.Of("bash", ["-euc", Script, Path.Combine(SharedData.RepositoryRoot, "eng", "launcher")]);

        Assert.Equal(0, run.Exit);
        Assert.Contains("install -y libopenslide0", run.Errors);
    }

    private static ProgramRun RunBuild(params string[] options)
    {
        var project = Path.Combine(SharedData.RepositoryRoot, "src", "Lamella.Learning");
        return ProgramRun.Of("dotnet", ["msbuild", project, "-nodeReuse:false", .. options]);
    }
}
