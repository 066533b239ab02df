using System.ComponentModel;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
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
        Assert.Equal(FrontDoorTests.Types.Order(), Directory.GetDirectories(PathOf("packages"), "lamella.*")
            .SelectMany(package => Directory.GetFiles(Path.Combine(package, Version, "ref"), "*.dll", SearchOption.AllDirectories))
            .SelectMany(ListCompleted).Order());
        foreach (var sample in Directory.GetFiles(Path.Combine(SharedData.RepositoryRoot, "samples", "csharp"), "*.cs"))
        {
            File.WriteAllText(PathOf("trial", "Program.cs"), File.ReadAllText(sample));
            Run("build", PathOf("trial"), "--no-restore");
        }
    }

    /// <summary>Lists the public types of a reference assembly that an editor offers.</summary>
    private static List<string> ListCompleted(string assembly)
    {
        using var file = new PEReader(File.OpenRead(assembly));
        var read = file.GetMetadataReader();
        bool Hides(CustomAttributeHandle attribute) =>
            read.GetCustomAttribute(attribute).Constructor is { Kind: HandleKind.MemberReference } constructor
            && read.GetMemberReference((MemberReferenceHandle)constructor).Parent is { Kind: HandleKind.TypeReference } type
            && read.GetString(read.GetTypeReference((TypeReferenceHandle)type).Name) == nameof(EditorBrowsableAttribute);
        return [.. read.TypeDefinitions.Select(read.GetTypeDefinition)
            .Where(t => (t.Attributes & TypeAttributes.VisibilityMask) == TypeAttributes.Public && !t.GetCustomAttributes().Any(Hides))
            .Select(t => $"{read.GetString(t.Namespace)}.{read.GetString(t.Name)}")];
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
