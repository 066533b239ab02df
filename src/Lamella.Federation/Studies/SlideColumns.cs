using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Recognises the columns that say what kind of slide a row is about.</summary>
internal static partial class SlideColumns
{
    /// <summary>A column with more values has ids, dates or free text.</summary>
    public const int MaxKinds = 12;

    /// <summary>Gets whether a column's name is one for the specimen, for the time at which it was taken, or for the stain.</summary>
    public static bool DescribesSlides(string column) => Kind().IsMatch(column);

    /// <summary>Tells a column of specimens or times, whose slides a study should not mix unasked, from one of blocks or scans.</summary>
    /// <param name="values">The column's different values.</param>
    public static bool StatesKinds(string column, IReadOnlyCollection<string> values)
    {
        // A column of quality or of fixation may say "normal" too.
        var isShortList = values.Count <= MaxKinds;
        var specimens = values.Where(value => IsFirstSpecimen(value) || IsOtherSpecimen(value));
        if (isShortList && specimens.Any(value => ColumnName.ToWords(value) != "normal"))
            return true;
        if (IsTechnical(column))
            return false;
        if (values.Any(DateCell.IsWritten) || TimeName().IsMatch(ColumnName.ToWords(column)))
            return true;

        // A laboratory calls the parts of one case specimen A, B and C.
        return isShortList && DescribesSlides(column) && values.Any(value => !Part().IsMatch(value));
    }

    /// <summary>Gets whether a value sounds like the tissue on which the diagnosis was made.</summary>
    public static bool IsFirstSpecimen(string value) => Early().IsMatch(ColumnName.ToWords(value)) && !IsOtherSpecimen(value);

    /// <summary>Gets whether a value sounds like one of the <see cref="SpecimenKind"/>s.</summary>
    public static bool IsOtherSpecimen(string value) => SpecimenKind.All.Any(kind => kind.Words.IsMatch(ColumnName.ToWords(value)));

    /// <summary>Gets whether enough patients have a kind of slide to take it for the study's own without asking.</summary>
    public static bool IsUsualKind(int patientsWithIt, int patients) => patientsWithIt >= 0.75 * patients;

    /// <summary>Gets whether a column's name is about cutting, staining or scanning, in which slides may well differ.</summary>
    public static bool IsTechnical(string column) => Harmless().IsMatch(ColumnName.ToWords(column));

    [GeneratedRegex(@"scan|digiti|upload|export|creat|modif|stain(ed|ing)? (date|on)|fixation"
        + @"|\b(block|cassette|section|level|cut|file)\b")]
    private static partial Regex Harmless();

    [GeneratedRegex(@"\b(time ?point|timing|zeitpunkt|visit|phase|cycle|days?|weeks?|months?|year|(pre|post) ?treat\w*|treated)\b")]
    private static partial Regex TimeName();

    [GeneratedRegex(@"biops|\b(bx|cnb|stanze|baseline|before|vor|primary|diagnostic|ffpe|naive|untreated|tumou?r"
        + @"|pre ?(treatment|therapy|chemo\w*|nact?|op\w*)?)\b")]
    private static partial Regex Early();

    [GeneratedRegex(@"^([A-Z]?[0-9]+|[A-Z]|[IV]+)\z")]
    private static partial Regex Part();

    [GeneratedRegex(@"\A(stain(ing)?|specimen|material|time.?point|(stain|specimen|sample|tissue|slide).?(type|kind|tim(e|ing)))\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex Kind();
}
