namespace Lamella.Pathology;

/// <summary>Finds the signs that a study joins different kinds of slide for one patient.</summary>
/// <param name="patients">The used slides of each patient who has several.</param>
internal sealed class SlideMixtures(List<List<StudySlide>> patients)
{
    /// <summary>A column with more values has ids, dates or free text. Warnings reach reports, so they must not quote those.</summary>
    private const int MaxKinds = 12;

    /// <summary>Warns of each column for specimen, time or stain in which the slides of a patient differ.</summary>
    /// <param name="stainColumn">The column by which the study has chosen its stain; null for none.</param>
    public IEnumerable<string> Describe(SlideRows rows, string? stainColumn)
    {
        var table = rows.Table;
        var chosen = rows.Conditions.Select(condition => condition.Column).Append(stainColumn ?? "");
        foreach (var column in table.Columns.Where(table.Has).Except(chosen, StringComparer.OrdinalIgnoreCase))
        {
            var cells = table.DistinctCells(column);
            var isShortList = cells.Length <= MaxKinds && cells.Length < table.Rows.Count;
            var isTime = !SlideColumns.IsTechnical(column) && (SlideColumns.IsTime(column) || cells.Any(DateCell.IsWritten));
            if (!isTime && !(isShortList && NamesKinds(column, cells)))
                continue;
            var mixed = patients.Select(own => rows.ListValues(column, own.SelectMany(slide => rows.Of(slide).Take(1))))
                .Where(values => values.Count > 1).ToList();
            if (mixed.Count == 0)
                continue;
            var warning = $"Warning: for {Readable.Counted(mixed.Count, "patient")}, the study joins slides that differ in '{column}'";
            var isQuoted = isShortList && !cells.Any(DateCell.IsWritten);
            yield return warning + (isQuoted ? Advise(column, mixed) : ". Slides from after the treatment can give away the outcome.");
        }
    }

    /// <summary>Reports the conditions on tables whose rows cannot be joined with single slides.</summary>
    /// <returns>The warnings. Errors go to <paramref name="problems"/>.</returns>
    public List<string> ReportUnnamed(List<SlideRows> tables, CohortProblems problems)
    {
        const string Remedy = "Give the table a row for each slide, with the slide's name. For a store, then repeat the extraction "
            + "with this table: it records the names, and encodes nothing again.";
        var conditions = tables.SelectMany(rows => rows.Conditions);
        var applied = tables.Where(rows => rows.Conditions.Count > 0 && rows.NamesSlides).SelectMany(rows => rows.Conditions);
        var warnings = new List<string>();
        foreach (var condition in conditions.ExceptBy(applied.Select(c => c.Column), c => c.Column))
        {
            var fault = $"rows that '{condition.Column}' selects in {Path.GetFileName(condition.Table.Map.File)} name no slides, and "
                + $"there are several slides for {Readable.Counted(patients.Count, "patient")}.";
            if (condition is { DividesPatients: true, IsAboutSlides: true })
                problems.Add(ErrorCodes.MapInvalid, $"The {fault}", Remedy);
            else
                warnings.Add($"Warning: the {fault} All of them are used. {Remedy}");
        }

        return warnings;
    }

    private static bool NamesKinds(string column, string[] cells) =>
        SlideColumns.DescribesSlides(column) || cells.Any(cell => SlideColumns.IsFirstSpecimen(cell) || SlideColumns.IsOtherSpecimen(cell));

    private static string Advise(string column, List<List<string>> mixed)
    {
        var values = mixed.SelectMany(own => own).DistinctBy(CodeNormaliser.KeyOf)
            .OrderBy(SlideColumns.IsOtherSpecimen).ThenByDescending(SlideColumns.IsFirstSpecimen).ToList();
        var filter = $"{DataDoubt.Quote(column)}: [{DataDoubt.Quote(values[0])}]";
        return $" ({string.Join(", ", values)}). To use one kind, add to 'where' in the site's map: {filter}";
    }
}
