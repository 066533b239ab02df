namespace Lamella.Worker;

/// <summary>The files of pages that do not depend on the cases.</summary>
internal static class ViewerFiles
{
    /// <summary>Writes some files into a folder.</summary>
    public static void WriteTo(string folder, IEnumerable<string> names)
    {
        foreach (var name in names)
        {
            using var file = name == StyleSheet.Name ? StyleSheet.Open() : typeof(ViewerFiles).Assembly.GetManifestResourceStream(name)!;
            DurableFile.Replace(Path.Combine(folder, name), file.CopyTo);
        }
    }
}
