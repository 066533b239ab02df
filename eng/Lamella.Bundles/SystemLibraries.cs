using System.Text.RegularExpressions;

namespace Lamella.Bundles;

/// <summary>Copies this machine's slide library and its dependencies into a bundle.</summary>
internal static partial class SystemLibraries
{
    private const string Remedy = "Use Debian 12 and install the library: apt-get install libopenslide0";

    /// <summary>Packages that every system has; a second C library would not work.</summary>
    private static readonly HashSet<string> Everywhere = ["libc6", "libgcc-s1", "libstdc++6"];

    private static readonly string[] SlideLibraries = ["libopenslide.so.1", "libopenslide.so.0"];

    /// <summary>Copies the libraries next to the program, with a list of the order in which to load them.</summary>
    /// <returns>Their Debian packages.</returns>
    /// <exception cref="LamellaException">The library or a tool is not installed.</exception>
    public static async Task<IReadOnlyList<Component>> CopyAsync(string program, CancellationToken cancellation)
    {
        var slides = SlideLibraries.Select(n => $"/usr/lib/x86_64-linux-gnu/{n}").FirstOrDefault(File.Exists)
            ?? throw BundleFault.Of("The slide library OpenSlide is not installed.", Remedy);
        var files = new List<(string Path, int Needs)> { (slides, int.MaxValue) };
        foreach (var library in Paths(await LddAsync(slides, cancellation)))
            files.Add((library, Paths(await LddAsync(library, cancellation)).Count));
        var folder = Directory.CreateDirectory(Path.Combine(program, BundledLibraries.FolderName)).FullName;
        var packages = new SortedDictionary<string, Component>(StringComparer.Ordinal);
        var order = new List<string>();
        // A library has more dependencies than any of its own dependencies, so this order loads dependencies first.
        foreach (var (path, _) in files.OrderBy(f => f.Needs).ThenBy(f => f.Path, StringComparer.Ordinal))
        {
            var package = await DebianPackages.OwnerAsync(path, cancellation);
            if (Everywhere.Contains(package))
                continue;
            packages.TryAdd(package, await DebianPackages.ReadAsync(package, cancellation));
            OldestSystem.CopyLibrary(path, Path.Combine(folder, Path.GetFileName(path)));
            order.Add(Path.GetFileName(path));
        }

        await File.WriteAllTextAsync(Path.Combine(folder, BundledLibraries.OrderName), string.Join('\n', order) + "\n", cancellation);
        return [.. packages.Values];
    }

    /// <summary>Parses the libraries found by <c>ldd</c>; lines without an arrow are the loader and the kernel's library.</summary>
    internal static IReadOnlyList<string> Paths(string said)
    {
        var missing = Missing().Match(said);
        if (missing.Success)
            throw BundleFault.Of($"The slide library needs {missing.Groups[1].Value}, which is not installed.", Remedy);
        return [.. Found().Matches(said).Select(m => m.Groups[1].Value)];
    }

    private static Task<string> LddAsync(string library, CancellationToken cancellation) =>
        ChildProgram.RunAsync("ldd", [library], Remedy, cancellation);

    [GeneratedRegex(@"=> (/\S+) \(0x")]
    private static partial Regex Found();

    [GeneratedRegex(@"(\S+) => not found")]
    private static partial Regex Missing();
}
