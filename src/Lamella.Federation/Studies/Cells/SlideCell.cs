using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Reads a cell that names one slide or several. Only the cell itself decides how.</summary>
internal static partial class SlideCell
{
    private static readonly char[] Separators = [';', '|', '\n', '\r'];

    /// <summary>Signs that also occur within one name, as in "H123, B2".</summary>
    private static readonly char[] WeakSeparators = [',', ' '];

    /// <summary>Lists the slides of a cell, each as the cell spells it.</summary>
    public static string[] Split(string cell)
    {
        const StringSplitOptions Tidy = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

        // Programs save a list as ['a.svs', 'b.svs'].
        if (cell is ['[', '\'' or '"', .., ']'])
            return [.. QuotedName().Matches(cell).Select(name => name.Groups["name"].Value)];

        var parts = cell.Split(Separators, Tidy);
        if (parts.Length != 1)
            return parts;

        foreach (var separator in WeakSeparators)
        {
            var names = cell.Split(separator, Tidy);
            if (names.Length > 1 && AreAlike(names))
                return names;
        }

        return parts;
    }

    /// <summary>Lists the slides of a cell without the folders of a path of Windows, which is one on another computer.</summary>
    public static IEnumerable<string> ListNames(string cell) => Split(cell).Select(NameIn);

    /// <summary>Gets one slide's name in that way.</summary>
    public static string NameIn(string slide) => slide[(slide.LastIndexOf('\\') + 1)..];

    public static bool HasFileEnding(string name) => FileEnding().IsMatch(name);

    /// <summary>Whole names all have a file's ending, start with the same letters before a number, or are long numbers.</summary>
    private static bool AreAlike(string[] names)
    {
        if (names.All(HasFileEnding) || names.All(name => LongNumber().IsMatch(name)))
            return true;

        var starts = names.Select(name => LettersBeforeNumber().Match(name).Groups["letters"].Value).Distinct().ToList();
        return starts is [{ Length: > 0 }];
    }

    [GeneratedRegex("""(?<quote>['"])(?<name>.+?)\k<quote>""")]
    private static partial Regex QuotedName();

    [GeneratedRegex(@"\w\.[A-Za-z][A-Za-z0-9]{1,3}\z")]
    private static partial Regex FileEnding();

    [GeneratedRegex("^[0-9]{5}")]
    private static partial Regex LongNumber();

    [GeneratedRegex(@"^(?<letters>\p{L}+).*[0-9]")]
    private static partial Regex LettersBeforeNumber();
}
