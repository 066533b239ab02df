using System.Xml.Linq;

namespace Lamella.Architecture.Tests;

/// <summary>A project file of the repository and what it refers to; foreign sources lie outside its folder.</summary>
internal sealed record ProjectFile(string Name, IReadOnlyList<string> Projects, IReadOnlyList<string> Packages,
    IReadOnlyList<string> ForeignSources)
{
    /// <summary>Sources that no assembly contains, so that their tests compile them: a step of the build, and the samples.</summary>
    private static readonly string[] OfNoProject = ["/eng/native/", "/samples/csharp/"];

    /// <summary>All projects below a folder of the repository, by name.</summary>
    public static IReadOnlyList<ProjectFile> Below(string folder) =>
        [.. Directory.EnumerateFiles(Path.Combine(SharedData.RepositoryRoot, folder), "*.csproj", SearchOption.AllDirectories).Order()
            .Select(Read)];

    private static ProjectFile Read(string path) =>
        new(
            Path.GetFileNameWithoutExtension(path),
            [.. Includes(path, "ProjectReference").Select(NameOfProject)],
            [.. PackagesOf(path)],
            [.. Includes(path, "Compile").Where(f => f.StartsWith("..", StringComparison.Ordinal) && !OfNoProject.Any(f.Contains))]);

    /// <summary>References of the project itself and of the property files it imports; what every project gets is not counted.</summary>
    private static IEnumerable<string> PackagesOf(string path) =>
        Includes(path, "PackageReference").Concat(
            XDocument.Load(path).Descendants("Import")
                .Select(i => Path.Combine(Path.GetDirectoryName(path)!, (string)i.Attribute("Project")!))
                .SelectMany(import => Includes(import, "PackageReference")));

    private static IEnumerable<string> Includes(string path, string item) =>
        XDocument.Load(path).Descendants(item)
            .Select(e => (string?)e.Attribute("Include") ?? throw new InvalidDataException($"{path}: {item} without Include"));

    private static string NameOfProject(string reference) => Path.GetFileNameWithoutExtension(reference.Replace('\\', '/'));
}
