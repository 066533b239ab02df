namespace Lamella.Bundles;

/// <summary>Adds installer, wrapper, service, documentation and Lamella's licence to a bundle.</summary>
internal static class BundleFrame
{
    /// <summary>Name of the installer.</summary>
    public const string Installer = "install.sh";

    /// <summary>Name of the guided set-up.</summary>
    public const string Setup = "setup.sh";

    /// <summary>Path of the command.</summary>
    public const string Wrapper = "bin/lamella";

    /// <summary>Writes installer, set-up, wrapper, service and container files for a role, and copies documentation and licence.</summary>
    public static void Write(SourceTree tree, BundleRole role, string version, string folder)
    {
        Fill(tree, "install.sh", role, version, Path.Combine(folder, Installer));
        Fill(tree, Setup, role, version, Path.Combine(folder, Setup));
        foreach (var part in new[] { "questions", "services", "console", role.Name })
            Fill(tree, $"setup/{part}.sh", role, version, Path.Combine(folder, "setup", $"{part}.sh"));
        Fill(tree, "lamella.sh", role, version, Path.Combine(folder, Wrapper));
        foreach (var unit in new DirectoryInfo(Path.Combine(tree.Root, "eng", "bundle")).GetFiles($"lamella-{role.Name}*.service"))
            Fill(tree, unit.Name, role, version, Path.Combine(folder, "systemd", unit.Name));
        Fill(tree, "containers/Containerfile", role, version, Path.Combine(folder, "containers", "Containerfile"));
        Fill(tree, $"containers/{role.Name}.compose.yaml", role, version, Path.Combine(folder, "containers", "compose.yaml"));
        var quadlet = $"containers/lamella-{role.Name}.container";
        Fill(tree, quadlet, role, version, Path.Combine(folder, quadlet));
        Copy(Path.Combine(tree.Root, "LICENSE"), Path.Combine(folder, "LICENSE"));
        var docs = Path.Combine(tree.Root, "docs");
        foreach (var page in Directory.EnumerateFiles(docs, "*", SearchOption.AllDirectories))
            CopyPage(page, Path.Combine(folder, "docs", Path.GetRelativePath(docs, page)));
    }

    private static void Fill(SourceTree tree, string template, BundleRole role, string version, string to)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(to)!);
        var text = File.ReadAllText(Path.Combine(tree.Root, "eng", "bundle", template));
        File.WriteAllText(to, text.Replace("@ROLE@", role.Name).Replace("@PROGRAM@", role.Project).Replace("@SERVICE@", role.Service)
            .Replace("@VERSION@", version));
    }

    /// <summary>Copies a page and adapts its commands to an installed program.</summary>
    private static void CopyPage(string from, string to)
    {
        Copy(from, to);
        if (Path.GetExtension(to) == ".md")
            File.WriteAllText(to, CommandName.Rename(File.ReadAllText(to), Path.GetFileName(Wrapper)));
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(to)!);
        File.Copy(from, to, overwrite: true);
    }
}
