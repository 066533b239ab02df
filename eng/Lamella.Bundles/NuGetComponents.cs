using System.Xml.Linq;

namespace Lamella.Bundles;

/// <summary>Lists the NuGet packages of a published program from its restored files, without a network.</summary>
internal static class NuGetComponents
{
    private static readonly string[] ShippedKinds = ["runtime", "native", "resource"];

    private static readonly string[] TextNames = ["LICENSE", "LICENCE", "COPYING", "NOTICE", "THIRD", "COPYRIGHT"];

    /// <summary>Reads the packages, sorted by name.</summary>
    /// <param name="assetsFile">The <c>project.assets.json</c> of the restore.</param>
    /// <exception cref="LamellaException">A file is missing or invalid.</exception>
    public static IReadOnlyList<Component> Read(string assetsFile)
    {
        try
        {
            using var assets = JsonDocument.Parse(File.ReadAllBytes(assetsFile));
            var caches = assets.RootElement.GetProperty("packageFolders").EnumerateObject().Select(f => f.Name).ToList();
            return [.. Shipped(assets.RootElement).Distinct().Select(p => Read(caches, p.Name, p.Version))
                .OrderBy(c => c.Name, StringComparer.OrdinalIgnoreCase)];
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or FileNotFoundException or DirectoryNotFoundException
            or System.Xml.XmlException)
        {
            throw BundleFault.Of($"Listing the program's packages failed: {e.Message}", "Delete artifacts/bundle, "
                + "then repeat the command.", e);
        }
    }

    /// <summary>Gets the runtime and the packages that ship files; build-only packages are not in a bundle.</summary>
    private static IEnumerable<(string Name, string Version)> Shipped(JsonElement assets)
    {
        var target = assets.GetProperty("targets").EnumerateObject()
            .Single(t => t.Name.EndsWith("/" + ProgramPublisher.Runtime, StringComparison.Ordinal)).Value;
        foreach (var library in target.EnumerateObject())
        {
            if (library.Value.GetProperty("type").GetString() == "package" && ShippedKinds.Any(kind => HasFiles(library.Value, kind)))
                yield return (library.Name.Split('/')[0], library.Name.Split('/')[1]);
        }

        foreach (var framework in assets.GetProperty("project").GetProperty("frameworks").EnumerateObject())
        {
            if (!framework.Value.TryGetProperty("downloadDependencies", out var packs))
                continue;
            // The version is a range: [10.0.1, 10.0.1].
            foreach (var pack in packs.EnumerateArray().Where(p => p.GetProperty("name").GetString()!.Contains(".Runtime.")))
                yield return (pack.GetProperty("name").GetString()!, pack.GetProperty("version").GetString()!.Trim('[', ']').Split(',')[0]);
        }
    }

    /// <summary>Returns true if a package has files for this platform. A file named <c>_._</c> means that it has none.</summary>
    private static bool HasFiles(JsonElement library, string kind) =>
        library.TryGetProperty(kind, out var files) && files.EnumerateObject().Any(f => !f.Name.EndsWith("_._", StringComparison.Ordinal));

    private static Component Read(List<string> caches, string name, string version)
    {
        var folder =
            caches.Select(c => Path.Combine(c, name.ToLowerInvariant(), version.ToLowerInvariant())).FirstOrDefault(Directory.Exists)
            ?? throw new DirectoryNotFoundException($"package {name} {version} is not in the package cache.");
        var texts = Directory.EnumerateFiles(folder).Where(f => TextNames.Any(
            t => Path.GetFileName(f).StartsWith(t, StringComparison.OrdinalIgnoreCase))).Order(StringComparer.Ordinal).ToList();
        var metadata = XDocument.Load(Directory.EnumerateFiles(folder, "*.nuspec").First()).Root!.Elements()
            .First(e => e.Name.LocalName == "metadata");
        var licence = Find(metadata, "license");
        if ((string?)licence?.Attribute("type") == "file" && Path.Combine(folder, licence!.Value.Replace('\\', '/')) is var named
            && File.Exists(named) && !texts.Contains(named))
            texts.Add(named);
        var component = new Component(name, version, $"pkg:nuget/{name}@{version}") { Texts = texts };
        return component with
        {
            Copyright = (Find(metadata, "copyright") ?? Find(metadata, "authors"))?.Value,
            Source = FindSource(metadata),
            Licence = (string?)licence?.Attribute("type") == "expression" ? licence!.Value.Trim()
                : component.LicenceTexts.Any() ? Component.LicenceOf(name)
                : Component.Unknown,
            Sha512 = Directory.EnumerateFiles(folder, "*.nupkg.sha512").FirstOrDefault() is { } sum
                ? Convert.ToHexStringLower(Convert.FromBase64String(File.ReadAllText(sum).Trim())) : null,
        };
    }

    private static string? FindSource(XElement metadata)
    {
        var repository = Find(metadata, "repository");
        var address = (string?)repository?.Attribute("url");
        if (address is not null && repository!.Attribute("commit") is { } commit)
            return $"{address} at commit {commit.Value}";

        // TorchSharp's packages name only an organisation as their repository.
        if (address is null || address.EndsWith('/'))
            return Find(metadata, "projectUrl")?.Value ?? address;
        return address;
    }

    private static XElement? Find(XElement metadata, string name) => metadata.Elements().FirstOrDefault(e => e.Name.LocalName == name);
}
