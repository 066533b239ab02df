using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>Recognises photos of labels and whole slides, which scanners export next to their slides, by their names.</summary>
internal static partial class PictureNames
{
    private static readonly FrozenSet<string> Words = FrozenSet.ToFrozenSet(
        ["label", "macro", "thumbnail", "overview", "etikett", "etiquette", "barcode"], StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns true if a file name contains a word for such photos.</summary>
    public static bool ShowsLabel(string file) =>
        PictureSlide.IsPicture(file)
            && Path.GetFileNameWithoutExtension(file).Split([' ', '_', '-', '.', '(', ')', '[', ']']).Any(Words.Contains);

    /// <summary>Finds the word for such photos in the name of an image inside a file, such as <c>SlidePreview</c>; null without.</summary>
    public static string? FindLabelWord(string name) =>
        WordPattern().Matches(name).Select(word => word.Value.ToLowerInvariant())
            .FirstOrDefault(word => Words.Contains(word) || word == "preview");

    [GeneratedRegex(@"\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})")]
    private static partial Regex WordPattern();
}
