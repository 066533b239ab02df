namespace Lamella.Testing;

/// <summary>Finds the real data that tests use: <c>LAMELLA_DATA</c>, else <c>../shared/data</c> beside the repository.</summary>
internal static class SharedData
{
    public static string RepositoryRoot { get; } = FindRoot();

    /// <summary>Folder of the real data; may not exist.</summary>
    public static string Folder { get; } =
        Environment.GetEnvironmentVariable("LAMELLA_DATA") is { Length: > 0 } set ? Path.GetFullPath(set)
            : Path.GetFullPath(Path.Combine(RepositoryRoot, "..", "shared", "data"));

    /// <summary>Path of a file or folder of the real data; where it is absent the running test is reported as skipped, by name.</summary>
    public static string Require(params string[] parts)
    {
        var path = Path.Combine([Folder, .. parts]);
        if (!Path.Exists(path))
            throw new SkipTestException($"real data is absent: {Path.Combine(parts)} (set LAMELLA_DATA)");
        return path;
    }

    /// <summary>Path of a folder of the real data; the running test is skipped unless it has all these files.</summary>
    public static string RequireFolder(string folder, params string[] files)
    {
        foreach (var file in files)
            Require(folder, file);
        return Require(folder);
    }

    /// <summary>Path of the folder with CAMELYON16's table.</summary>
    public static string RequireCamelyon() => RequireFolder("tabular", "camelyon16_slide_features.csv");

    /// <summary>Path of the folder with FLamby's TCGA-BRCA table and its split.</summary>
    public static string RequireTcgaBrca() =>
        RequireFolder("tabular/flamby/fed_tcga_brca", "brca.csv", "dataset_creation_scripts/train_test_split.csv");

    private static string FindRoot()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, "Lamella.slnx")))
                return folder.FullName;
        }

        throw new InvalidOperationException("Tests run from inside the repository: no Lamella.slnx above " + AppContext.BaseDirectory);
    }
}
