namespace Lamella.Protocols;

/// <summary>
/// Chooses the specimen of a draft whose patients have several, such as a biopsy and a resection. Where the choice is not clear, it makes
/// none, and the study's inventory stops.
/// </summary>
internal static class DraftSpecimen
{
    /// <summary>Finds the next criterion that parts a mixture, as <c>--include</c> spells it, and the note that explains it.</summary>
    /// <param name="tables">The tables after <see cref="DraftSelection"/>.</param>
    /// <returns>Null if there is none.</returns>
    public static (string Criterion, string Note)? FindCriterion(IReadOnlyList<DraftTable> tables)
    {
        var kinds = tables.SelectMany(table => table.Selection.Kinds);
        foreach (var column in kinds.GroupBy(kind => kind.Column, kind => kind.Values, StringComparer.OrdinalIgnoreCase))
        {
            var isEverywhere = tables.All(table => CommonColumns.Find(table, column.Key) is not null);
            if (!isEverywhere || column.Key.Contains('=') || Choose([.. column]) is not { } chosen)
                continue;

            var criterion = $"{column.Key}={string.Join(',', chosen)}";
            var counts = CodeCounts.Describe([.. column.SelectMany(values => values)]);
            var note = $"Patients have several kinds of specimen: {counts}. The study takes only {criterion}. To choose, use --include.";
            return (criterion, YamlText.OneLine(note));
        }

        return null;
    }

    /// <param name="patients">The different values of each patient's slides.</param>
    /// <returns>The values of the diagnostic specimen; null without a mixture, or without a clear choice.</returns>
    private static List<string>? Choose(List<List<string>> patients)
    {
        var mixed = patients.FindAll(values => values.Count > 1);
        var all = patients.SelectMany(values => values).Distinct().ToList();
        var first = all.FindAll(SlideColumns.IsFirstSpecimen);
        var other = all.FindAll(SlideColumns.IsOtherSpecimen);

        // Two biopsies of one patient may be of two times, and a value that means nothing to us may be the wanted one.
        var isClear = mixed.TrueForAll(values => values.Count(first.Contains) <= 1) && first.Count + other.Count == all.Count;
        var isUsual = SlideColumns.IsUsualKind(patients.Count(values => values.Exists(first.Contains)), patients.Count);
        var chosen = first.DistinctBy(CodeNormaliser.KeyOf).ToList();
        var canBeSpelt = chosen.Count == 1 || !chosen.Exists(value => value.Contains(','));
        return mixed.Count > 0 && isClear && isUsual && canBeSpelt ? chosen : null;
    }
}
