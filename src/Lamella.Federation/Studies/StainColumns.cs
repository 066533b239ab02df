using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Suspects a column of stains under another name than <see cref="Stains.Column"/>. That only gives a question.</summary>
internal static partial class StainColumns
{
    /// <summary>Longer cells are remarks, which may mention a stain.</summary>
    private const int MaxNameLength = 50;

    /// <param name="values">The column's different cells.</param>
    public static bool HoldsStains(string column, List<string> values, int rows)
    {
        var words = ColumnName.ToWords(column);
        if (PlainName().IsMatch(words) && values.Exists(Marker().IsMatch))
            return true;

        // Names of files may contain their stain. Two letters, such as HE, EE and ER, are also codes of hospitals and states.
        var isShortList = 2 * values.Count <= rows && values.TrueForAll(value => value.Length <= MaxNameLength);
        return isShortList && !Remark().IsMatch(words) && values.Exists(Stains.IsRoutine)
            && (PlainName().IsMatch(words) || values.SelectMany(ListMarkers).Any(marker => marker.Length > 2));
    }

    /// <summary>Lists the well-known special stains and markers that a text names.</summary>
    public static IEnumerable<string> ListMarkers(string text) => Marker().Matches(text).Select(match => match.Value);

    [GeneratedRegex(@"^((slide|histo\w*) )?(stain(s|ing)?|f(\u00e4|ae?)rbung|colou?ra\w+|tinci[o\u00f3]n|kleuring|dye)"
        + @"( ?(type|name|code|method))?\z")]
    private static partial Regex PlainName();

    [GeneratedRegex(@"comment|remark|note|basis|diagnos|detect|confirm|kommentar|bemerkung")]
    private static partial Regex Remark();

    [GeneratedRegex(@"\b(ihc|ki.?67|mib.?1|her.?2|er|pg?r|pd.?l1|p(16|40|53|63)|c[dk].?[0-9]+|pas|giemsa|trichrome?|masson|evg)\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex Marker();
}
