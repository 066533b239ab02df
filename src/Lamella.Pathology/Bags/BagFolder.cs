using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>The names of the bags in a folder: finds the bag of a slide in a table, and explains missing ones.</summary>
internal sealed partial class BagFolder(string folder)
{
    private const string Hdf5Ending = ".h5";

    /// <summary>Gets the bags in ordinal order.</summary>
    public IReadOnlyList<string> Files { get; } = SlideStoreFolder.ListBags(folder);

    private string Ending => Files is [var first, ..] ? Path.GetExtension(first) : Hdf5Ending;

    /// <summary>Gets a slide's name without the ending of its bag, which STAMP's tables have.</summary>
    public string NameOf(string slide) =>
        SlideStoreFolder.BagEndings.Contains(Path.GetExtension(slide).ToLowerInvariant()) && !File.Exists(PathOf(slide))
            ? Path.ChangeExtension(slide, null) : slide;

    /// <summary>
    /// Gets the path of a slide's bag. Tables name slides with or without the ending of their files; any other part after a dot tells two
    /// slides apart.
    /// </summary>
    public string FileOf(string slide) => File.Exists(PathOf(slide)) || !SlideSearch.Extensions.Contains(Path.GetExtension(slide))
        ? PathOf(slide) : PathOf(Path.GetFileNameWithoutExtension(slide));

    /// <summary>Gets what to do about patients or slides that have no bag.</summary>
    public string GetRemedy(IEnumerable<string> missing)
    {
        if (Files is not [var example, ..])
            return SlideStoreFolder.FindConversionAdvice(folder) ?? "Extract the slides: ./lamella slides extract SLIDES --out STORE";
        var bags = Files.Select(file => Path.GetFileName(file)).ToLookup(WithoutZeros);
        foreach (var name in missing)
        {
            if (bags[WithoutZeros(Path.GetFileName(FileOf(name)))].FirstOrDefault(bag => bag != Path.GetFileName(FileOf(name))) is { } bag)
                return $"'{name}' and the bag '{bag}' differ only in leading zeros, which spreadsheets drop from numbers. Write the ids "
                    + "in the table as the bags are named, in a column formatted as text; or rename the bags.";
        }

        return $"Bags there are named like '{Path.GetFileName(example)}'. If they differ from the table in letter case, or in text around "
            + "the id, add to the map: matchNames: true. If these are names of slides, add: slides: {file: TABLE, slide: COLUMN OF SLIDES, "
            + "patient: COLUMN OF PATIENTS}. Else extract the missing slides. To leave out the patients without one, add to the "
            + "protocol: requireSlides: true";
    }

    private string PathOf(string name) => Path.Combine(folder, name + Ending) is var path && !Ascii.IsValid(name) && !File.Exists(path)
        ? Files.FirstOrDefault(file => ComposedText.Comparer.Equals(Path.GetFileName(file), name + Ending), path) : path;

    private static string WithoutZeros(string name) => LeadingZeros().Replace(name, "");

    [GeneratedRegex("(?<![0-9])0+(?=[0-9])")]
    private static partial Regex LeadingZeros();
}
