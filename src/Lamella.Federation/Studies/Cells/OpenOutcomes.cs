using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>
/// Recognises the codes of an outcome that belong to no class, such as "pending" or REDCap's "NASK". No list of words is complete, so
/// drafts also print every code of every class.
/// </summary>
internal static partial class OpenOutcomes
{
    /// <summary>Beside numeric codes up to this one, 9 or 99 is no further step of the scale.</summary>
    private const int MaxStep = 5;

    /// <summary>Lists the cells that leave the outcome open.</summary>
    /// <param name="column">The different cells of the outcome's column.</param>
    /// <param name="isEvent">Whether they are the statuses of a survival study, where a patient who was lost is censored.</param>
    public static List<string> Find(IReadOnlyCollection<string> column, bool isEvent)
    {
        var keys = column.Select(CodeNormaliser.KeyOf).ToList();
        var hasAnswers = isEvent || keys.Exists(Answer().IsMatch);
        var steps = keys.Where(key => !Placeholder().IsMatch(key)).Select(key => NumberCell.Parse(key, '.')).Where(double.IsFinite);
        var isShortScale = steps.All(step => step is >= -1 and <= MaxStep && double.IsInteger(step));
        return [.. column.Where(cell => IsOpen(CodeNormaliser.KeyOf(cell)))];

        bool IsOpen(string key)
        {
            if (Placeholder().IsMatch(key))
                return isShortScale;
            var words = ColumnName.ToWords(key);
            if (LeftStudy().IsMatch(words))
                return !isEvent;

            // Among subtypes, NE may be neuroendocrine and INV invasive.
            return Phrase().IsMatch(words) || (hasAnswers && Abbreviation().IsMatch(words));
        }
    }

    /// <summary>Lists those cells, and the marks for an unknown value that are usual in any column.</summary>
    public static List<string> FindWithMarks(IReadOnlyCollection<string> column, bool isEvent) =>
        [.. Find(column, isEvent).Union(column.Where(cell => MissingValue.IsUsualMark(cell, column)))];

    [GeneratedRegex(@"^(9|77+|88+|9+[6-9]|-[7-9]+)\z")]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"^([0-5]|y(es)?|no?|ja|nein|oui|non|true|false|pos\w*|neg\w*|p?cr|pr|sd|pd|rd|mut\w*|wt|ms[is].*|high|low)\z|respon")]
    private static partial Regex Answer();

    // Also the null flavours of HL7, which REDCap offers as missing-data codes.
    [GeneratedRegex(@"^(n ?[deikpt]|inv|nav|oth|unc|der|trc|qs|u|uk|x)\z")]
    private static partial Regex Abbreviation();

    [GeneratedRegex(@"^(nask|asku|navu|msk|tb[acd]|qns|y?[cp]?[tnmgr]x|invalid|masked|refused|declined|ongoing|in progress|too early"
        + @"|unclear|uncertain|equivocal|offen|unklar|fehlt|fehlend|ausstehend|inconnue?|en attente|desconocido|pendiente|onbekend"
        + @"|no (data|information|result|answer|assessment)|(test|assay) failed|insufficient (tissue|material|sample|data)"
        + @"|(not yet|cannot be|could not be|unable to|to be) .*|(asked but|status|outcome|response) unknown)\z"
        + @"|\b(pending|awaiting|awaited|indeterminate|undetermined|inconclusive|unavailable|not (asked|graded|staged|scored)"
        + @"|(not?|non|un|in) ?([e\u00e9]valua|assess|valutab)\w*|nicht (beurteil|auswert|bewert|erhoben|untersucht|bestimm)\w*)\b")]
    private static partial Regex Phrase();

    [GeneratedRegex(@"^(lost to .*|lt?fu|(consent )?withdr[ae]w\w*( consent)?|drop(ped)? ?out|no follow ?up)\z")]
    private static partial Regex LeftStudy();
}
