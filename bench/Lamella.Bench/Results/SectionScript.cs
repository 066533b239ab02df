using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>
/// A measurement that consists of commands, as a user would type them: a script in bench/sections. It runs in an empty folder that has
/// links to the launcher, the samples and the benchmarks. <see cref="FolderFigures"/> reads what it leaves there.
/// </summary>
internal static class SectionScript
{
    private static readonly string[] Links = ["lamella", "samples", "bench"];

    public static bool Exists(string name) => File.Exists(GetFile(name));

    public static bool NeedsData(string name) => File.ReadAllText(GetFile(name)).Contains("LAMELLA_DATA");

    /// <summary>Gets the folder that keeps a script's studies and reports until it runs again.</summary>
    public static string GetFolder(string name) => Path.Combine(RealData.RepositoryRoot, "artifacts", "results", name);

    /// <summary>Returns true if a folder has the name and the links of a script's folder.</summary>
    public static bool HasRunIn(string folder) =>
        folder.Length > 0 && Exists(new DirectoryInfo(folder).Name) && Links.All(link => Path.Exists(Path.Combine(folder, link)));

    /// <summary>Runs a script. If a command fails, the folder has the figures of the earlier ones.</summary>
    /// <returns>Whether all commands succeeded.</returns>
    public static bool Run(string name)
    {
        var folder = GetFolder(name);
        DurableFile.Delete(folder);
        Directory.CreateDirectory(folder);
        foreach (var link in Links)
            File.CreateSymbolicLink(Path.Combine(folder, link), Path.Combine(RealData.RepositoryRoot, link));

        var start = new ProcessStartInfo("bash", [GetFile(name)]) { WorkingDirectory = folder };
        start.Environment["LAMELLA_DATA"] = RealData.Find();
        // The user's own encoders stay as they are.
        start.Environment["LAMELLA_HOME"] = Path.Combine(folder, "home");
        using var process = Process.Start(start)!;
        process.WaitForExit();
        return process.ExitCode == 0;
    }

    private static string GetFile(string name) => Path.Combine(RealData.RepositoryRoot, "bench", "sections", name + ".sh");
}
