namespace Lamella.Pathology;

/// <summary>Finds the signs in the tables that a study joins different kinds of slide for one patient.</summary>
/// <param name="patients">The used slides of each patient who has several.</param>
internal sealed class SlideMixtures(List<List<StudySlide>> patients)
{
    /// <summary>Creates the stop for a mixture.</summary>
    /// <param name="mixed">What is among the slides, for a report.</param>
    public static InventoryDoubt Stop(string finding, string mixed) =>
        new($"{finding} A model could learn that difference, and a later slide can give away the outcome.", IsStop: true)
        {
            Check = DataChecks.SlideKinds,
            ForReport = $"The slides include {mixed}. The model may have learned this difference, and a later slide can give away the "
                + "outcome.",
        };

    /// <summary>Stops for each column of specimen, time or stain in which the slides of a patient differ.</summary>
    /// <param name="stainColumn">The column by which the study has chosen its stain; null for none.</param>
    /// <param name="isChosen">Gets whether the author has chosen the values of a column.</param>
    public IEnumerable<InventoryDoubt> ListDoubts(SlideRows rows, string? stainColumn, Func<string, bool> isChosen)
    {
        var table = rows.Table;
        var columns = table.Columns.Where(column => table.Has(column) && !isChosen(column));
        foreach (var column in columns.Except([stainColumn ?? ""], StringComparer.OrdinalIgnoreCase))
        {
            // A column with a new value in each row names the slides.
            var values = rows.ListValues(column, table.Rows);
            var isDated = values.Exists(DateCell.IsWritten);
            if ((values.Count == table.Rows.Count && !isDated) || !SlideColumns.StatesKinds(column, values))
                continue;

            var mixed = patients.Select(own => rows.ListValues(column, own.SelectMany(slide => rows.Of(slide).Take(1))))
                .Where(own => own.Count > 1).ToList();
            if (mixed.Count > 0)
                yield return Describe(column, mixed, isQuoted: values.Count <= SlideColumns.MaxKinds && !isDated);
        }
    }

    /// <summary>Stops for a cell that lists the stains or specimens of several slides, since nothing says which is whose.</summary>
    public IEnumerable<InventoryDoubt> ListListed(SlideRows rows)
    {
        const StringSplitOptions Tidy = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        var table = rows.Table;
        var own = patients.SelectMany(slides => slides.SelectMany(rows.Of)).Distinct().ToList();
        foreach (var column in table.Columns.Where(column => table.Has(column) && SlideColumns.DescribesSlides(column.TrimEnd('s'))))
        {
            if (!rows.ListValues(column, own).Exists(ListsSeveral))
                continue;

            var stop = Stop($"Cells of '{column}' list the kinds of several slides.", $"several values of '{column}' for one patient");
            yield return stop with { ByOption = $"Give the table a row for each slide, with its own '{column}'." };
        }

        static bool ListsSeveral(string cell) => cell.Split([';', '|'], Tidy).DistinctBy(CodeNormaliser.KeyOf).Count() > 1;
    }

    /// <summary>Reports the conditions on tables whose rows cannot be joined with single slides.</summary>
    /// <returns>The warnings. Errors go to <paramref name="problems"/>.</returns>
    public List<InventoryDoubt> ReportUnnamed(List<SlideRows> tables, CohortProblems problems)
    {
        const string Remedy = "Give the table a row for each slide, with the slide's name. For a store, then repeat the extraction "
            + "with this table: it records the names, and encodes nothing again.";
        var conditions = tables.SelectMany(rows => rows.Conditions);
        var applied = tables.Where(rows => rows.Conditions.Count > 0 && rows.NamesSlides).SelectMany(rows => rows.Conditions);
        var warnings = new List<InventoryDoubt>();
        foreach (var condition in conditions.ExceptBy(applied.Select(c => c.Column), c => c.Column))
        {
            var fault = $"The rows that '{condition.Column}' selects in {Path.GetFileName(condition.Table.Map.File)} name no slides, and "
                + $"there are several slides for {Readable.Counted(patients.Count, "patient")}.";
            if (condition is { DividesPatients: true, IsAboutSlides: true })
            {
                problems.Add(ErrorCodes.MapInvalid, fault, Remedy);
                continue;
            }

            warnings.Add(new InventoryDoubt($"{fault} All of them are used.", IsStop: false)
            {
                ByOption = Remedy,
                ForReport = $"Patients were selected by '{condition.Column}', but no table states it for each of their slides.",
            });
        }

        return warnings;
    }

    /// <param name="mixed">The values of each patient who has several.</param>
    /// <param name="isQuoted">Whether the values are few codes. Dates and free text could identify a patient.</param>
    private static InventoryDoubt Describe(string column, List<List<string>> mixed, bool isQuoted)
    {
        var finding = $"For {Readable.Counted(mixed.Count, "patient")}, the study would join slides that differ in '{column}'";
        var forReport = $"several values of '{column}' for one patient";
        if (!isQuoted)
        {
            const string ByColumn = "To use those of one time, add a column 'timepoint' to the table, and choose";
            return Stop($"{finding}.", forReport) with
            {
                ByOption = $"{ByColumn} with --include timepoint=VALUE.",
                ByMap = $"{ByColumn} under 'where' in the site's map.",
            };
        }

        var values = mixed.SelectMany(own => own).DistinctBy(CodeNormaliser.KeyOf)
            .OrderBy(SlideColumns.IsOtherSpecimen).ThenByDescending(SlideColumns.IsFirstSpecimen).ToList();
        return Stop($"{finding}: {string.Join(", ", values)}.", forReport) with
        {
            Criteria = [.. values.Select(value => $"{column}={value}")],
            ByOption = $"To use one kind, add: --include {ShellWord.Quote($"{column}={values[0]}")}",
            ByMap = $"To use one kind, add to 'where' in the site's map: {DataDoubt.Quote(column)}: [{DataDoubt.Quote(values[0])}]",
        };
    }
}
