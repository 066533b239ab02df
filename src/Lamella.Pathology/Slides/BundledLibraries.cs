namespace Lamella.Pathology;

/// <summary>
/// Loads the slide library and its dependencies from an offline bundle: a folder of shared libraries and a list in the order of loading.
/// Loading each by its path, dependencies first, needs no search path and no changed files.
/// </summary>
internal static class BundledLibraries
{
    /// <summary>Name of the folder next to the program.</summary>
    public const string FolderName = "openslide";

    /// <summary>Name of the list: one file name per line, the slide library last.</summary>
    public const string OrderName = "load-order.txt";

    /// <returns>Handle of the slide library; 0 if the folder is missing.</returns>
    /// <exception cref="DllNotFoundException">A library does not load.</exception>
    internal static nint Load(string program)
    {
        var folder = Path.Combine(program, FolderName);
        var order = Path.Combine(folder, OrderName);
        nint last = 0;
        if (!File.Exists(order))
            return last;
        foreach (var name in File.ReadLines(order).Where(l => l.Length > 0))
            last = LoaderFault.Load(Path.Combine(folder, name));
        return last;
    }
}
