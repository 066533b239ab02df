namespace Lamella.Testing;

/// <summary>Finds the browser that pages are tested in.</summary>
internal static class Chromium
{
    private static readonly string[] Names = ["chromium", "chromium-browser", "google-chrome"];

    /// <summary>Gets the path of the program; null if it is not on the PATH.</summary>
    public static string? Find() => Find(Names);

    /// <summary>Prefers the build without windows and toolbars, which opens pages with less work.</summary>
    public static string? FindHeadless() => Find("chromium-headless-shell") ?? Find();

    private static string? Find(params string[] names) => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .SelectMany(folder => names.Select(name => Path.Combine(folder, name))).FirstOrDefault(File.Exists);
}
