namespace Lamella.Pathology;

/// <summary>Finds the signs in the tables that a study joins different kinds of slide.</summary>
internal sealed class SlideMixtures(JoinedTables joined, List<StudySlide> used)
{
    /// <summary>The used slides of each patient who has several.</summary>
    private readonly List<List<StudySlide>> patients =
        [.. used.GroupBy(slide => slide.Patient).Where(own => own.Count() > 1).Select(own => own.ToList())];

    /// <summary>Creates the stop for a mixture.</summary>
    /// <param name="mixed">What is among the slides, for a report.</param>
    public static InventoryDoubt Stop(string finding, string mixed) =>
        new($"{finding} A model could learn that difference, and a later slide can give away the outcome.", IsStop: true)
        {
            Check = DataChecks.SlideKinds,
            ForReport = $"The slides include {mixed}. The model may have learned this difference, and a later slide can give away the "
                + "outcome.",
        };

    /// <summary>Asks about a column that seems to state another stain, or in which a patient's slides differ in kind.</summary>
    /// <param name="stain">The protocol's stain.</param>
    /// <returns>Null if there is no such sign.</returns>
    public InventoryDoubt? Find(SlideRows rows, string column, string? stain)
    {
        var table = rows.Table;
        var values = rows.ListValues(column, table.Rows);
        var holdsStains = StainColumns.HoldsStains(column, values, table.Rows.Count);
        if (holdsStains && Stains.Selects(stain))
            return FindOtherStains(rows, column, stain!);

        // A column with a new value in each row names the slides.
        var isDated = values.Exists(DateCell.IsWritten);
        var isOfNames = values.Count == table.Rows.Count && !isDated;
        if (patients.Count == 0 || isOfNames || !(holdsStains || SlideColumns.StatesKinds(column, values)))
            return null;

        var mixed = patients.Count(own => rows.ListValues(column, own.SelectMany(slide => rows.Of(slide).Take(1))).Count > 1);
        if (mixed == 0)
            return null;

        var finding = $"For {Readable.Counted(mixed, "patient")}, the study would join slides that differ in '{column}'";
        var forReport = $"several values of '{column}' for one patient";

        // Dates and free text could identify a patient.
        if (isDated || values.Count > SlideColumns.MaxKinds)
        {
            const string ByColumn = "To use those of one time, add a column 'timepoint' to the table, and choose";
            return Stop($"{finding}.", forReport) with
            {
                ByOption = $"{ByColumn} with --include timepoint=VALUE.",
                ByMap = $"{ByColumn} under 'where' in the site's map.",
            };
        }

        var counts = CountValues(rows, column);
        var kinds = counts.Keys.OrderBy(SlideColumns.IsOtherSpecimen).ThenByDescending(SlideColumns.IsFirstSpecimen).ToList();
        return Stop($"{finding}: {Describe(counts)}.", forReport) with
        {
            Criteria = [.. kinds.Select(value => $"{column}={value}")],
            ByOption = $"To use one kind, add: --include {ShellWord.Quote($"{column}={kinds[0]}")}",
            ByMap = $"To use one kind, add to 'where' in the site's map: {DataDoubt.Quote(column)}: [{DataDoubt.Quote(kinds[0])}]",
        };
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
        var conditions = tables.Where(_ => patients.Count > 0).SelectMany(rows => rows.Conditions);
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

    private static string Describe(Dictionary<string, int> counts) =>
        string.Join(", ", counts.Take(SlideColumns.MaxKinds).Select(count => $"{count.Key} ({Readable.Counted(count.Value, "slide")})"));

    private InventoryDoubt? FindOtherStains(SlideRows rows, string column, string stain)
    {
        var counts = CountValues(rows, column);
        var wanted = counts.Keys.Where(value => Stains.Matches(stain, value)).ToList();
        if (wanted.Count == counts.Count)
            return null;

        // No criterion can ask for empty cells, by which some tables mean the routine stain.
        var criterion = $"{column}={string.Join(',', wanted)}";
        var answer = wanted.Count > 0 ? $"add: --include {ShellWord.Quote(criterion)}" : $"rename the column to '{Stains.Column}'.";
        var others = counts.Keys.Except(wanted).Select(value => $"{column}={value}");
        var finding = $"The study takes {stain} slides, but '{column}' seems to state other stains: {Describe(counts)}.";
        return Stop(finding, "several stains") with
        {
            Criteria = wanted.Count > 0 ? [criterion, .. others] : [],
            ByOption = $"To leave the others out, {answer}",
            ByMap = $"To leave the others out, add to 'columns' in the site's map: {Stains.Column}: {DataDoubt.Quote(column)}",
        };
    }

    /// <summary>Counts the used slides with each value of a column.</summary>
    private Dictionary<string, int> CountValues(SlideRows rows, string column)
    {
        List<TableRow> RowsOf(StudySlide slide) => rows.NamesSlides ? rows.Of(slide) : joined.RowsOf(rows.Table, slide.Patient);
        var values = used.SelectMany(slide => rows.ListValues(column, RowsOf(slide)));
        return values.GroupBy(CodeNormaliser.KeyOf).ToDictionary(same => same.First(), same => same.Count());
    }
}
