namespace Lamella.Pathology;

/// <summary>A slide or a bag, with all by which a table may know it.</summary>
/// <param name="file">Its path, relative to its folder.</param>
/// <param name="fullName">Its full path.</param>
/// <param name="ids">The numbers of patient, case and glass that a DICOM slide has.</param>
internal sealed class NamedFile(string file, string fullName, IReadOnlyList<string> ids)
{
    /// <summary>Gets its relative path, with forward slashes.</summary>
    public string Path { get; } = file.Replace('\\', '/');

    public string FullName => fullName;

    public IReadOnlyList<string> Ids => ids;

    public string FileName => Path[(Path.LastIndexOf('/') + 1)..];

    /// <summary>Gets its name without the ending.</summary>
    public NameParts Stem { get => field ??= new NameParts(SlidePaths.StemOf(Path)); private init; }

    /// <summary>Gets the folders of its relative path, the innermost first.</summary>
    public IReadOnlyList<NameParts> Folders
    {
        get => field ??= [.. Path.Split('/').SkipLast(1).Reverse().Select(name => new NameParts(name))];
        private init;
    }

    /// <summary>Names a slide of a folder. Only the header of a DICOM slide is read.</summary>
    public static NamedFile OfSlide(string folder, string file)
    {
        var path = System.IO.Path.GetFullPath(System.IO.Path.Combine(folder, file));
        return new NamedFile(file, path, SlideOpener.IdsOf(path));
    }

    /// <summary>Names a bag. It has none of the folders that its slide had, but may be in a folder of its slide or patient.</summary>
    public static NamedFile OfBag(string folder, string path)
    {
        var file = System.IO.Path.GetRelativePath(folder, path);
        if (!BagFiles.IsUnnamed(file))
            return new NamedFile(file, path, []);

        return new NamedFile(file, path, []) { Stem = new NameParts(BagFiles.NameOf(file)), Folders = [] };
    }
}
