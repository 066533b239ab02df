using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Recognises the columns that say what kind of slide a row is about.</summary>
internal static partial class SlideColumns
{
    /// <summary>Gets whether a column's name is one for the specimen, for the time at which it was taken, or for the stain.</summary>
    public static bool DescribesSlides(string column) => Kind().IsMatch(column);

    /// <summary>Gets whether a value sounds like the tissue on which the diagnosis was made.</summary>
    public static bool IsFirstSpecimen(string value) => Early().IsMatch(ColumnName.ToWords(value));

    /// <summary>Gets whether a value sounds like tissue from a later time, or from another kind of preparation.</summary>
    public static bool IsOtherSpecimen(string value) => Late().IsMatch(ColumnName.ToWords(value));

    /// <summary>Gets whether a column's name is about cutting, staining or scanning, in which slides may well differ.</summary>
    public static bool IsTechnical(string column) => Harmless().IsMatch(ColumnName.ToWords(column));

    public static bool IsTime(string column) => TimeName().IsMatch(ColumnName.ToWords(column));

    [GeneratedRegex(@"scan|digiti|upload|export|creat|modif|stain(ed|ing)? (date|on)|fixation"
        + @"|\b(block|cassette|section|level|cut|file)\b")]
    private static partial Regex Harmless();

    [GeneratedRegex(@"\b(time ?point|timing|zeitpunkt|visit|phase|cycle|days?|weeks?|months?|year|(pre|post) ?treat\w*|treated)\b")]
    private static partial Regex TimeName();

    [GeneratedRegex(@"biops|\b(bx|cnb|stanze|baseline|before|vor|primary|diagnostic|ffpe|naive|untreated"
        + @"|pre ?(treatment|therapy|nact?|op\w*)?)\b")]
    private static partial Regex Early();

    [GeneratedRegex(@"re[sz]e[ck]t|ectom|ektom|excisi|surgical|metasta|recurren|relapse|frozen|autops|cytolog"
        + @"|\b(after|nach|on treatment|post ?(treatment|therapy|nact?|op\w*)?)\b")]
    private static partial Regex Late();

    [GeneratedRegex(@"\A(stain(ing)?|specimen|material|time.?point|(stain|specimen|sample|tissue|slide).?(type|kind|tim(e|ing)))\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex Kind();
}
