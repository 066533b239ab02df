namespace Lamella.Bundles;

/// <summary>Fetches the terms of Intel's Math Kernel Library. libtorch contains that library, but not its licence.</summary>
internal static class MklLicence
{
    private const string Folder = "mkl-licence", Package = "onemkl-license=2026.1.0";

    /// <returns>The licence and its notices; if they cannot be fetched, a file that says where they are.</returns>
    public static async Task<string[]> FetchAsync(SourceTree tree, Action<string> say, CancellationToken cancellation)
    {
        var installer = Path.Combine(tree.Root, "eng", "conda-tool.sh");
        var (exit, _) = await ChildProgram.TryRunAsync(installer, [Folder, Package], cancellation);
        var installed = Path.Combine(tree.Root, "artifacts", "tools", Folder);
        if (exit == 0 && ListTexts(installed) is [_, ..] texts)
            return texts;

        say("Warning: this bundle lacks the text of Intel's licence. Before you give it to others, install micromamba, delete "
            + $"{installed}, and build the bundle again with network access.");
        return [Path.Combine(tree.Licences, "intel-mkl.txt")];
    }

    /// <summary>A conda package's licences stay in the cache, which the record of its installation names.</summary>
    private static string[] ListTexts(string installed)
    {
        var record = Directory.GetFiles(Path.Combine(installed, "conda-meta"), "onemkl-license-*.json").Single();
        var cached = JsonElement.Parse(File.ReadAllText(record)).GetProperty("extracted_package_dir").GetString()!;
        var licences = Path.Combine(cached, "info", "licenses");
        if (!Directory.Exists(licences))
            return [];
        return [.. Directory.GetFiles(licences, "*.txt", SearchOption.AllDirectories).Order(StringComparer.Ordinal)];
    }
}
