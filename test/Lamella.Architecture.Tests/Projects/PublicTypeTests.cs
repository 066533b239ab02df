using System.Reflection;
using System.Xml.Linq;

namespace Lamella.Architecture.Tests;

/// <summary>The libraries offer only what the C# guide needs.</summary>
public sealed class PublicTypeTests
{
    /// <summary>Razor makes every component public, and demands that of its parameters too. No package has these projects.</summary>
    private static readonly string[] ProjectsOfPages = ["Lamella.Web", "Lamella.Coordinator.Console", "Lamella.Site.Console"];

    private static readonly string[] ParametersOfPages = ["HealthFinding", "HealthVerdict", "LocalFault", "NextStep", "StudyStatus"];

    [Fact]
    public void Each_public_type_has_a_summary_and_is_in_the_guide()
    {
        var page = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs/guides/researcher/csharp.md"));

        // The web framework makes the class of a program public, outside any namespace.
        var offered = ListPublicTypes().Where(type => type.Namespace is not null && !ParametersOfPages.Contains(type.Name)).ToList();

        Assert.InRange(offered.Count, 50, 100);
        Assert.All(offered, type =>
        {
            var members = XDocument.Load(Path.ChangeExtension(type.Assembly.Location, "xml")).Descendants("member");
            Assert.Contains(members, member => member.Attribute("name")!.Value == $"T:{type.FullName}");
            Assert.Contains($"`{type.Name}`", page);
        });
    }

    private static IEnumerable<Type> ListPublicTypes() =>
        Directory.GetDirectories(Path.Combine(SharedData.RepositoryRoot, "src"))
            .Select(folder => Path.GetFileName(folder))
            .Where(project => !ProjectsOfPages.Contains(project) && !project.EndsWith(".Program", StringComparison.Ordinal))
            .SelectMany(project => Assembly.Load(project).GetExportedTypes());
}
