namespace Lamella.Bench;

/// <summary>
/// Finds the repository and the real data that some benchmarks run on: <c>LAMELLA_DATA</c>, else <c>../shared/data</c> beside the
/// repository.
/// </summary>
internal static class RealData
{
    /// <summary>Root of the repository that this program was built in.</summary>
    public static string RepositoryRoot
    {
        get
        {
            var folder = new DirectoryInfo(AppContext.BaseDirectory);
            while (folder is not null && !File.Exists(Path.Combine(folder.FullName, "Lamella.slnx")))
                folder = folder.Parent;
            return folder?.FullName ?? throw new InvalidOperationException(
                "Benchmarks run from inside the repository: no Lamella.slnx above " + AppContext.BaseDirectory);
        }
    }

    /// <summary>Gets the folder of the real data, which may not exist.</summary>
    public static string Folder => Environment.GetEnvironmentVariable("LAMELLA_DATA") is { Length: > 0 } set ? set
        : Path.Combine(RepositoryRoot, "..", "shared", "data");

    /// <summary>A file or folder of the real data; null where it is absent.</summary>
    public static string? Find(params string[] parts)
    {
        var path = Path.GetFullPath(Path.Combine([Folder, .. parts]));
        return Path.Exists(path) ? path : null;
    }
}
