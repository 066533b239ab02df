namespace Lamella.Bundles;

/// <summary>Adds bubblewrap, which confines a site's worker, for hospitals without a network.</summary>
internal static class WorkerLock
{
    /// <summary>Path of bubblewrap in a bundle. The site finds it beside its program, so each upgrade replaces it.</summary>
    public const string Place = "program/bwrap";

    private const string Program = "/usr/bin/bwrap";

    /// <summary>Copies this machine's bubblewrap.</summary>
    /// <returns>Its Debian package.</returns>
    /// <exception cref="LamellaException">bubblewrap is not installed.</exception>
    public static async Task<Component> CopyAsync(string folder, CancellationToken cancellation)
    {
        if (!File.Exists(Program))
            throw BundleFault.Of("bubblewrap, which confines a site's worker, is not installed.", "Install it, then repeat the command: "
                + "apt-get install bubblewrap");
        var to = Path.Combine(folder, Place);
        Directory.CreateDirectory(Path.GetDirectoryName(to)!);
        File.Copy(Program, to);
        return await DebianPackages.ReadAsync(await DebianPackages.OwnerAsync(Program, cancellation), cancellation);
    }
}
