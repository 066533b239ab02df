namespace Lamella.Bundles;

/// <summary>Writes a bundle's folder of licences, with an index that says where to get the source of each component.</summary>
internal static class LicenceFolder
{
    /// <summary>The folder to which Debian's notices refer for the texts of common licences.</summary>
    private const string DebianTexts = "/usr/share/common-licenses";

    private const string Introduction = $"""
        The components of this bundle

        Each component's own notices are in the folder of its name. The texts of the licences named below are in 'standard'.
        Where a notice refers to {DebianTexts}, see 'common-licenses'.

        Some native libraries have a changed table of required symbol versions, so that they load on older systems.
        eng/native/ElfVersionNeeds.cs in Lamella's source makes that change. You can replace each library with your own build.


        """;

    /// <exception cref="LamellaException">The licence or the source of a component is unknown.</exception>
    public static void Write(IReadOnlyList<Component> components, StandardLicences standard, string bundle)
    {
        if (components.FirstOrDefault(component => component.Licence == Component.Unknown || component.Source is null) is { } unknown)
            throw BundleFault.Of($"The package {unknown.Name} states no licence, or no source.", "Use a version that states both.");

        var folder = Path.Combine(bundle, "licenses");
        foreach (var component in components)
            Copy(component.Texts, Path.Combine(bundle, component.TextFolder));
        if (components.Any(component => component.Purl.StartsWith("pkg:deb/", StringComparison.Ordinal)))
            Copy(Directory.GetFiles(DebianTexts), Path.Combine(folder, "common-licenses"));

        var texts = Directory.CreateDirectory(Path.Combine(folder, "standard")).FullName;
        foreach (var name in components.SelectMany(component => StandardLicences.ListNames(component.Licence)).Distinct())
            File.WriteAllText(Path.Combine(texts, name + ".txt"), standard.ReadText(name));
        File.WriteAllText(Path.Combine(folder, "README.txt"), Introduction + string.Join('\n', components.Select(Describe)));
    }

    private static string Describe(Component component) => $"""
        {component.Name} {component.Version}
          Licence: {component.Licence}
          Copyright: {component.Copyright ?? "see its notices"}
          Source: {component.Source}

        """;

    private static void Copy(IEnumerable<string> files, string folder)
    {
        foreach (var file in files)
        {
            Directory.CreateDirectory(folder);
            File.Copy(file, Path.Combine(folder, Path.GetFileName(file)), overwrite: true);
        }
    }
}
