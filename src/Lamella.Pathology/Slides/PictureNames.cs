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

    /// <summary>
    /// Returns true if a name says that the image is such a photo: it ends in the word, as <c>macro image 2</c> does. A name with the word
    /// elsewhere, such as <c>macro-dissected</c>, may be that of tissue.
    /// </summary>
    public static bool NamesPhoto(string name) =>
        WordPattern().Matches(PhotoEnding().Replace(name, "")) is [.., var last] && FindLabelWord(last.Value) is not null
            && !name.AsSpan(last.Index).ContainsAny('=', ':');

    /// <summary>Returns true if a name has a word for photos that tissue is not described by, such as <c>label</c>.</summary>
    public static bool MentionsLabel(string name) =>
        WordPattern().Matches(name).Any(word => FindLabelWord(word.Value) is not (null or "macro" or "overview" or "preview"));

    [GeneratedRegex(@"(?>image|img|photo|picture|(?<=\d)x|\P{L})*\z", RegexOptions.IgnoreCase | RegexOptions.RightToLeft)]
    private static partial Regex PhotoEnding();

    [GeneratedRegex(@"\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})")]
    private static partial Regex WordPattern();
}
