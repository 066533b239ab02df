using Lamella.Build;

namespace Lamella.Bundles;

/// <summary>Makes sure that a bundle loads with the C and C++ libraries of RHEL 9, the oldest that Lamella supports.</summary>
internal static class OldestSystem
{
    private const string Remedy = "Use a build of it for glibc 2.34 and libstdc++ 11 (docs/adr/0021-the-bundle.md).";

    /// <summary>The newest symbol versions of glibc 2.34 and GCC 11.</summary>
    private static readonly Dictionary<string, Version> MaxVersions = new()
    {
        ["GLIBC"] = new(2, 34),
        ["GLIBCXX"] = new(3, 4, 29),
        ["CXXABI"] = new(1, 3, 13),
        ["GCC"] = new(7, 0, 0),
    };

    /// <summary>Copies one of Debian's libraries without its known needs for newer versions.</summary>
    /// <exception cref="LamellaException">The library needs such a version for an unknown symbol.</exception>
    public static void CopyLibrary(string from, string to)
    {
        var image = File.ReadAllBytes(from);
        try
        {
            OlderLinux.Adapt(image);

            // Both fill a buffer from the kernel's generator. getentropy gives at most 256 bytes; expat takes only the salt of its hashes.
            if (Path.GetFileName(from) == "libexpat.so.1")
                OlderLinux.Replace(image, "libc.so.6", "GLIBC_2.36", "arc4random_buf", "getentropy");
        }
        catch (InvalidDataException fault)
        {
            throw BundleFault.Of($"'{from}' needs a newer system: {fault.Message}.", Remedy, fault);
        }

        File.WriteAllBytes(to, image);
    }

    /// <summary>Checks every native program and library below a folder.</summary>
    /// <exception cref="LamellaException">One needs a newer system.</exception>
    public static void Require(string folder)
    {
        var faults = new List<string>();
        foreach (var file in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
        {
            var image = File.ReadAllBytes(file);
            if (!image.AsSpan().StartsWith("\u007fELF"u8))
                continue;
            var newer = ElfVersionNeeds.ListRequired(image).Where(IsTooNew);
            faults.AddRange(newer.Select(version => $"{Path.GetRelativePath(folder, file)} needs {version}"));
        }

        if (faults.Count > 0)
            throw BundleFault.Of($"The bundle would not run on every supported system: {string.Join(", ", faults)}.", Remedy);
    }

    /// <param name="name">A symbol version, such as GLIBC_2.36.</param>
    internal static bool IsTooNew(string name)
    {
        // These name features of loaders after 2.34, such as GLIBC_ABI_DT_RELR.
        if (name.StartsWith("GLIBC_ABI_", StringComparison.Ordinal))
            return true;
        var parts = name.Split('_');
        return MaxVersions.TryGetValue(parts[0], out var max) && Version.TryParse(parts[^1], out var version) && version > max;
    }
}
