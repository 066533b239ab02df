namespace Lamella.Storage;

/// <summary>Locates the files of a slide store for a site, which opens only the contract.</summary>
internal static class SlideStoreFolder
{
    public const string BagsName = "bags";

    /// <summary>Name of the table that assigns slides to patients.</summary>
    public const string SlidesName = "slides.csv";

    /// <summary>Name of the extraction contract.</summary>
    public const string ContractName = "contract.json";

    /// <summary>Name of the file that marks a pilot's folder, which has a store and further pictures of slides.</summary>
    internal const string PilotName = "lamella-pilot.json";

    /// <summary>Name pattern of a bag.</summary>
    public const string BagPattern = "*.h5";

    /// <summary>Ending of a bag that PyTorch saved.</summary>
    public const string TensorEnding = ".pt";

    /// <summary>Ending of a bag that NumPy saved.</summary>
    internal const string ArrayEnding = ".npy";

    private const int MaxContractBytes = 4 << 20;

    private static readonly string[] ClamFolders = ["h5_files", "pt_files"];

    /// <summary>Gets whether a folder is a slide store, complete or not.</summary>
    public static bool IsStore(string folder) => File.Exists(Path.Combine(folder, ContractName));

    /// <summary>Finds the store to which a folder of bags belongs; null if they came from elsewhere.</summary>
    internal static string? FindStoreOf(string bags)
    {
        var folder = Path.TrimEndingDirectorySeparator(bags);
        return Path.GetFileName(folder) == BagsName && Path.GetDirectoryName(folder) is { Length: > 0 } store && IsStore(store)
            ? store
            : null;
    }

    /// <summary>Reads a store's contract; null if it is missing or unreadable.</summary>
    /// <param name="dimension">The encoder's number of features, which the file does not state.</param>
    internal static StudyExtraction? ReadExtraction(string store, int dimension) =>
        ReadContract(Path.Combine(store, ContractName), dimension);

    /// <summary>Gets whether an extraction can copy the features of a store's tiles.</summary>
    internal static bool CanReuse(string store, StudyExtraction extraction) =>
        ReadExtraction(store, extraction.Dimension)?.EncodesLike(extraction) is true;

    /// <inheritdoc cref="ReadExtraction"/>
    internal static StudyExtraction? ReadContract(string file, int dimension)
    {
        // A worker may have written the file, so a link or a pipe is not followed.
        if (new FileInfo(file) is not { Exists: true, LinkTarget: null, Length: > 0 and <= MaxContractBytes })
            return null;
        try
        {
            return ContractText.Read(File.ReadAllText(file), dimension);
        }
        catch (Exception fault) when (fault is JsonException or ArgumentException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Gets where the bags are in a store, in a folder in CLAM's layout, or in one that has nothing else.</summary>
    public static string BagsIn(string folder)
    {
        if (IsStore(folder))
            return Path.Combine(folder, BagsName);

        var ofClam = ClamFolders.Select(name => Path.Combine(folder, name));
        return ofClam.FirstOrDefault(clam => Directory.Exists(clam) && BagFiles.List(clam).Count > 0) ?? folder;
    }

    /// <summary>Says what to do about features in a format that is not read; null if a folder has none.</summary>
    internal static string? FindConversionAdvice(string folder)
    {
        var endings = Directory.EnumerateFileSystemEntries(folder).Append(Path.TrimEndingDirectorySeparator(folder))
            .Select(Path.GetExtension).ToHashSet(StringComparer.OrdinalIgnoreCase);
        if (endings.Contains(".npz"))
            return Advise("NumPy archives (.npz)", "numpy.load('NAME.npz')['features']");
        if (endings.Contains(".h5ad"))
            return Advise("AnnData files (.h5ad)", "anndata.read_h5ad('NAME.h5ad').to_df().to_numpy()");
        var isZarr = endings.Overlaps([".zarr", ".zgroup", ".zarray"]) || File.Exists(Path.Combine(folder, "zarr.json"));
        return isZarr ? Advise("Zarr arrays", "zarr.open('NAME.zarr')[:]") : null;

        static string Advise(string format, string array) =>
            $"The folder has {format}, which are not supported. Save each slide's features in Python: numpy.save('NAME.npy', {array})";
    }

    /// <summary>Gets a site's map with the bags and the slide table of a store.</summary>
    /// <param name="folder">The store's absolute path.</param>
    public static SiteMap In(SiteMap map, string folder) => map with
    {
        Bags = Path.Combine(folder, BagsName),
        Slides = new SlideTableMap(Path.Combine(folder, SlidesName), "slide", "patient"),
    };
}
