using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Compares the names of stains as protocols, tables and archives spell them.</summary>
internal static partial class Stains
{
    /// <summary>Haematoxylin and eosin.</summary>
    public const string Routine = "H&E";

    /// <summary>The value of a protocol that takes slides of every stain.</summary>
    public const string Any = "any";

    /// <summary>What a store states if the colours show only that the stain is not the routine one.</summary>
    public const string Unnamed = "other";

    /// <summary>The column that states a slide's stain, unless the map names another.</summary>
    public const string Column = "stain";

    /// <summary>Gets whether a text names haematoxylin and eosin, with or without saffron.</summary>
    public static bool IsRoutine(string? text) => text is not null && (Abbreviation().IsMatch(text) || BothDyes().IsMatch(text));

    /// <summary>Gets whether a protocol's value leaves out any slides.</summary>
    public static bool Selects(string? wanted) => wanted is not null && !wanted.Equals(Any, StringComparison.OrdinalIgnoreCase);

    /// <summary>Gets whether a cell names a stain, and is neither empty nor a word for a missing value.</summary>
    public static bool IsStated(string? cell) => cell is not null && KeyOf(cell).Length > 0 && !MissingValue.IsUsualMark(cell, []);

    /// <summary>Gets whether a study takes a slide. It takes every slide whose stain is not stated.</summary>
    public static bool Matches(string? wanted, string? stated)
    {
        if (!Selects(wanted) || !IsStated(stated))
            return true;
        if (stated == Unnamed)
            return !IsRoutine(wanted);
        return KeyOf(wanted!) == KeyOf(stated!);
    }

    /// <summary>Gets a text that all spellings of one stain share, such as "Ki-67" and "KI67".</summary>
    public static string KeyOf(string stain)
    {
        if (IsRoutine(stain))
            return Routine;
        return string.Concat(stain.Where(char.IsLetterOrDigit)).ToUpperInvariant();
    }

    // The abbreviation is a word of its own, as in "H&E stain" or "HE-F\u00e4rbung". HE4, HES1, HES5 and HPS1 are markers.
    [GeneratedRegex(@"(?<![\p{L}\d])(?!HE[- ]?4|H[EP]S-?\d)(H[\s._]*(&amp;|&|\+|/|-|and|und|et|en|n|y|e)?[\s._]*E(\.?S)?|HPS)(?![a-z])"
        + @"|^(E[-/&+]?E|routine)\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex Abbreviation();

    [GeneratedRegex(@"^(?=.*(mato(x|ks|ss)[iy]l|malu[mn]|malaun|mat[e\u00e9]ine))(?=.*([e\u00e9]o[sz]+[iy\u00ed]+n|phlox))",
        RegexOptions.IgnoreCase)]
    private static partial Regex BothDyes();
}
