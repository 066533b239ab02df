using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Tells a column of specimens or times, whose slides a study should not mix unasked, from one of blocks or scans.</summary>
internal static partial class SlideKinds
{
    public static bool AreStatedIn(DraftColumn column)
    {
        var (type, codes) = DraftGuess.TypeOf(column);
        if (codes.Any(code => SlideColumns.IsFirstSpecimen(code) || SlideColumns.IsOtherSpecimen(code)))
            return true;
        if (SlideColumns.IsTechnical(column.Name))
            return false;
        if (DraftGuess.HoldsDates(column))
            return true;
        if (SlideColumns.IsTime(column.Name))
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

    [GeneratedRegex(@"^([A-Z][0-9]*|[IV]+)\z")]
    private static partial Regex Part();
}
