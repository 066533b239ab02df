namespace Lamella.Architecture.Tests;

/// <summary>The tensor engine as programs get it: from an output folder, and from a published one.</summary>
public sealed class PublishedEngineTests : FolderTests
{
    private const string Probe = "Lamella.Engine.Probe";

    private static readonly string Configuration = new DirectoryInfo(AppContext.BaseDirectory).Name;

    [Fact]
    [Trait("Tier", "long")]
    public void A_published_program_starts_and_loads_the_engine()
    {
        var project = Path.Combine(SharedData.RepositoryRoot, "test", Probe);

        var publish = Run(
            ["publish", project, "-c", Configuration, "--no-build", "-o", Folder, "-v:q", "-nologo", "-nodeReuse:false"]);
        Assert.True(publish.Exit == 0, publish.Text);

        var run = Run(["exec", PathOf(Probe + ".dll")]);
        Assert.True(run.Exit == 0, run.Text);
        Assert.Contains("zeros 0", run.Text);
    }

    [Fact]
    public void The_thread_count_the_parent_sets_is_in_force_in_the_engine()
    {
        var dll = Path.Combine(SharedData.RepositoryRoot, "artifacts", "bin", Probe, Configuration, Probe + ".dll");
        foreach (var threads in new[] { 1, 2 })
        {
            var run = Run(["exec", dll], threads);
            Assert.True(run.Exit == 0, run.Text);
            Assert.Contains($"threads {threads}", run.Text);
            Assert.Contains(OperatingSystem.IsLinux() ? $"openmp {threads} in force True" : "openmp 0", run.Text);
        }
    }

    private static ProgramRun Run(string[] arguments, int? threads = null) =>
        ProgramRun.Of("dotnet", arguments, threads is null ? null : Storage.ThreadVariables.Create(threads.Value));
}
