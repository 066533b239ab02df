using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Tells a column of specimens or times, whose slides a study should not mix unasked, from one of blocks or scans.</summary>
internal static partial class SlideKinds
{
    public static bool AreStatedIn(DraftColumn column)
    {
        var words = ColumnName.ToWords(column.Name);
        var (type, codes) = DraftGuess.TypeOf(column);
        if (codes.Any(code => SlideColumns.IsFirstSpecimen(code) || SlideColumns.IsOtherSpecimen(code)))
            return true;
        if (Harmless().IsMatch(words))
            return false;
        if (DraftGuess.HoldsDates(column))
            return true;
        if (TimeName().IsMatch(words))
            return type != "text";

        // A laboratory calls the parts of one case specimen A, B and C.
        return SlideColumns.DescribesSlides(column.Name) && codes.Any(code => !Part().IsMatch(code));
    }

    /// <summary>Suggests the values for a criterion: those that sound like the first specimen, or else the most frequent one.</summary>
    public static List<string> Suggest(List<string> byFrequency)
    {
        var notLate = byFrequency.FindAll(value => !SlideColumns.IsOtherSpecimen(value));
        var early = notLate.FindAll(SlideColumns.IsFirstSpecimen);
        return early.Count > 0 && early.Count < byFrequency.Count ? early : [notLate.FirstOrDefault(byFrequency[0])];
    }

    [GeneratedRegex(@"scan|digiti|upload|export|creat|modif|stain(ed|ing)? (date|on)|fixation"
        + @"|\b(block|cassette|section|level|cut|file)\b")]
    private static partial Regex Harmless();

    [GeneratedRegex(@"\b(time ?point|timing|zeitpunkt|visit|phase|cycle|days?|weeks?|months?|year|(pre|post) ?treat\w*|treated)\b")]
    private static partial Regex TimeName();

    [GeneratedRegex(@"^([A-Z][0-9]*|[IV]+)\z")]
    private static partial Regex Part();
}
