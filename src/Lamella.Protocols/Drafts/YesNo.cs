using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Knows yes and no as people and spreadsheets write them in several languages.</summary>
internal static partial class YesNo
{
    /// <summary>Gets true for a word that means yes, false for one that means no; else null.</summary>
    /// <param name="column">The cells of its column. O (oui) and S (si, sim) mean yes only beside N.</param>
    public static bool? Of(string cell, IEnumerable<string> column) => CodeNormaliser.KeyOf(cell) is var key && No().IsMatch(key) ? false
        : Yes().IsMatch(key) || (key is "o" or "s" && column.Any(other => other is "N" or "n")) ? true : null;

    [GeneratedRegex(@"^(yes|y|ja|j|oui|s[i\u00ed\u00ec]|sim|tak|true|wahr|vrai|verdadero|verdadeiro|vero|waar"
        + @"|\u3042\u308a|\u6709\u308a?|\u306f\u3044|\u662f|\uc608)\z")]
    private static partial Regex Yes();

    [GeneratedRegex(@"^(no|n|nein|non|n[a\u00e3]o|nee|nej|nie|false|falsch|faux|falso|onwaar"
        + @"|\u306a\u3057|\u7121\u3057?|\u3044\u3044\u3048|\u65e0|\u5426|\uc544\ub2c8[\uc624\uc694])\z")]
    private static partial Regex No();
}
