namespace Lamella.Bundles;

/// <summary>Finds the Debian packages of libraries.</summary>
internal static class DebianPackages
{
    private const string Remedy = "Create site bundles on Debian 12.";

    /// <summary>Finds the package of a file.</summary>
    /// <exception cref="LamellaException">The file belongs to no package.</exception>
    public static async Task<string> OwnerAsync(string file, CancellationToken cancellation)
    {
        // With a merged /usr, the loader reports /lib, and dpkg may know either path.
        foreach (var path in new[] { file, "/usr" + file, file.StartsWith("/usr/", StringComparison.Ordinal) ? file[4..] : file })
        {
            var (exit, said) = await ChildProgram.TryRunAsync("dpkg", ["-S", path], cancellation);
            if (exit == 0)
                return said[..said.IndexOf(':')];
        }

        throw BundleFault.Of($"'{file}' does not belong to a Debian package, so its version and licence are unknown.", Remedy);
    }

    /// <summary>
    /// Reads a package's version and licence. The copyright file serves as licence text, because it often lists several licences.
    /// </summary>
    public static async Task<Component> ReadAsync(string package, CancellationToken cancellation)
    {
        string[] query = ["-W", "-f", "${Version} ${source:Package} ${source:Version}", $"{package}:amd64"];
        var fields = (await ChildProgram.RunAsync("dpkg-query", query, Remedy, cancellation)).Trim().Split(' ');
        var version = fields[0];
        var source = fields[1];
        var sourceVersion = fields[2];
        var copyright = $"/usr/share/doc/{package}/copyright";
        return new Component(package, version, $"pkg:deb/debian/{package}@{Uri.EscapeDataString(version)}?arch=amd64")
        {
            Source = $"https://snapshot.debian.org/package/{source}/{Uri.EscapeDataString(sourceVersion)}/",
            Licence = File.Exists(copyright) ? Component.LicenceOf("debian-" + package) : Component.Unknown,
            Texts = File.Exists(copyright) ? [copyright] : [],
        };
    }
}
