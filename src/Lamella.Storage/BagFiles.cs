using System.Text.RegularExpressions;

namespace Lamella.Storage;

/// <summary>Lists the files of features in a folder, which has them side by side, or in a folder for each slide or patient.</summary>
internal static partial class BagFiles
{
    /// <summary>The endings of bags. Of two formats with equally many files, the earlier one is read.</summary>
    public static ImmutableArray<string> Endings { get; } = [".h5", SlideStoreFolder.TensorEnding, SlideStoreFolder.ArrayEnding];

    /// <summary>Lists the bags of the format with most files, in ordinal order.</summary>
    public static IReadOnlyList<string> List(string folder) => [.. ListWithHidden(folder).Where(IsVisible)];

    /// <summary>Lists the bags of all formats, in ordinal order.</summary>
    public static IReadOnlyList<string> ListAllFormats(string folder) => [.. Find(folder).Where(IsVisible)];

    /// <summary>Lists what <see cref="List"/> does, and the hidden files of that format. Approvals and results hash both.</summary>
    public static IReadOnlyList<string> ListWithHidden(string folder)
    {
        var files = Find(folder);
        var counts = files.Where(IsVisible).CountBy(EndingOf).ToDictionary();
        if (counts.Count == 0)
            return [];

        var ending = Endings.MaxBy(counts.GetValueOrDefault);
        return files.FindAll(file => EndingOf(file) == ending);
    }

    public static string EndingOf(string file) => Path.GetExtension(file).ToLowerInvariant();

    /// <summary>Gets the name of a bag's slide. For a file such as features.npy, that is its folder's name.</summary>
    public static string NameOf(string file)
    {
        var stem = Path.GetFileNameWithoutExtension(file);
        var folder = Path.GetFileName(Path.GetDirectoryName(file));
        if (!IsUnnamed(file) || string.IsNullOrEmpty(folder))
            return stem;
        return SlideEndings.All.Contains(Path.GetExtension(folder)) ? Path.GetFileNameWithoutExtension(folder) : folder;
    }

    /// <summary>Gets whether a file's name only says that it holds features.</summary>
    public static bool IsUnnamed(string file) => FeaturesName().IsMatch(Path.GetFileNameWithoutExtension(file));

    private static List<string> Find(string folder)
    {
        var files = ListOwn(folder);
        var inner = Directory.GetDirectories(folder).Where(IsSearched).Select(ListOfSlide).Where(own => own.Count > 0).ToList();

        // Few folders with many files each are those of encoders, of coordinates, or of earlier runs.
        var isOneForEach = inner.Count > files.Count && inner.TrueForAll(own => own.Count <= inner.Count);
        if (isOneForEach)
            files.AddRange(inner.SelectMany(own => own));
        files.Sort(StringComparer.Ordinal);
        return files;
    }

    /// <summary>Beside a slide's features.npy lie its mask and its coordinates.</summary>
    private static List<string> ListOfSlide(string folder)
    {
        var files = ListOwn(folder);
        return files.Exists(IsUnnamed) ? files.FindAll(IsUnnamed) : files;
    }

    private static List<string> ListOwn(string folder)
    {
        // Endings are compared as the system compares names.
        var comparer = OperatingSystem.IsLinux() ? StringComparer.Ordinal : StringComparer.OrdinalIgnoreCase;
        var options = new EnumerationOptions { AttributesToSkip = FileAttributes.None, IgnoreInaccessible = true };
        var bags = Directory.EnumerateFiles(folder, "*", options).Where(file => Endings.Contains(Path.GetExtension(file), comparer));
        return [.. bags.Where(file => !SkippedNames.IsUndecodable(file))];
    }

    private static bool IsSearched(string folder) =>
        SkippedNames.OfFolder(Path.GetFileName(folder)) is null && !SkippedNames.IsUndecodable(folder);

    private static bool IsVisible(string file) =>
        SkippedNames.OfFile(Path.GetFileName(file)) is null && !CoordinatesName().IsMatch(Path.GetFileNameWithoutExtension(file));

    [GeneratedRegex(@"[._-]coord(inate)?s\z", RegexOptions.IgnoreCase)]
    private static partial Regex CoordinatesName();

    [GeneratedRegex(@"^((tile|patch)[_-]?)?(feat(ure)?|embedding)s?\z", RegexOptions.IgnoreCase)]
    private static partial Regex FeaturesName();
}
