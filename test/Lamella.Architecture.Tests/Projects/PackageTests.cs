using System.Reflection;
using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

/// <summary>The program of docs/guides/researcher/csharp.md, built and run against the NuGet packages; with the other guides.</summary>
public sealed partial class PackageTests : FolderTests
{
    /// <summary>Not that of the page: nobody has packages of this version from before.</summary>
    private const string Version = "0.0.0-test";

    [Fact(Explicit = true)]
    public void The_program_of_the_page_runs_a_study()
    {
        var configuration = new DirectoryInfo(AppContext.BaseDirectory).Name;
        Run("pack", Path.Combine(SharedData.RepositoryRoot, "src", "Lamella.Simulation"), "-c", configuration, "--no-build",
            $"-p:PackageVersion={Version}", "--output", PathOf("lamella-packages"));
        Directory.CreateDirectory(PathOf("trial"));
        var guide = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs/guides/researcher/csharp.md"));
        foreach (Match file in NamedBlock().Matches(guide))
            File.WriteAllText(PathOf("trial", file.Groups[1].Value),
                file.Groups[2].Value.Replace($"\"{typeof(PackageTests).Assembly.GetName().Version!.ToString(3)}\"", $"\"{Version}\""));

        var printed = Run("run", "--project", PathOf("trial"));
        Assert.Equal(2, printed.Split("  AUC 0.").Length - 1);
        Assert.True(File.Exists(PathOf("trial", "results-10", "report.html")));
        foreach (var sample in Directory.GetFiles(Path.Combine(SharedData.RepositoryRoot, "samples", "csharp"), "*.cs"))
        {
            File.WriteAllText(PathOf("trial", "Program.cs"), File.ReadAllText(sample));
            Run("build", PathOf("trial"), "--no-restore");
        }
    }

    private string Run(params string[] arguments)
    {
        var packages = typeof(PackageTests).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .Single(a => a.Key == "PackageFolder").Value!;

        // The packages of others are taken from where this build has them; Lamella's own stay in the test's folder.
        var run = ProgramRun.Of("dotnet", arguments, new Dictionary<string, string>
        {
            ["NUGET_PACKAGES"] = PathOf("packages"),
            ["RestoreFallbackFolders"] = packages,
            ["RunWorkingDirectory"] = PathOf("trial"),
            ["MSBUILDDISABLENODEREUSE"] = "1",
        });
        Assert.True(run.Exit == 0, run.Text);
        return run.Output;
    }

    [GeneratedRegex(@"`([\w.]+)`:\s+```\w+\n(.*?)^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex NamedBlock();
}
