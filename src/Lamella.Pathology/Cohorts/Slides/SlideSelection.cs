namespace Lamella.Pathology;

/// <summary>
/// Selects a study's slides among those of its patients. The map's filter and the protocol's criteria have selected rows, and a slide
/// follows the rows that name it. Then the stain must be the study's.
/// </summary>
internal sealed class SlideSelection
{
    private const int MaxShownValues = 5;

    /// <summary>A column with more values has ids or free text, which a note must not quote, because notes reach reports.</summary>
    private const int MaxKinds = 12;

    private readonly StudyProtocol protocol;
    private readonly SiteMap map;
    private readonly JoinedTables joined;
    private readonly List<SlideRows> tables;
    private readonly ILookup<string, StudySlide> listed;

    /// <exception cref="LamellaException">The slide table is missing or invalid.</exception>
    public SlideSelection(StudyProtocol protocol, SiteMap map, string folder, JoinedTables joined)
    {
        this.protocol = protocol;
        this.map = map;
        this.joined = joined;
        SlideOwnerTable.Validate(folder, map, joined.SlideTable);
        listed = ListedSlides.Read(folder, map, joined.SlideTable).ToLookup(slide => slide.Patient, ComposedText.Comparer);
        var slides = joined.Patients.SelectMany(id => listed[id], (id, slide) => slide with { Patient = id }).ToList();
        tables = [.. joined.Tables.Where(IsRelevant).Select(table => new SlideRows(joined, table, map, slides))];
        Slides = slides.ConvertAll(Judge);
    }

    /// <summary>Gets the slides of all patients who pass the map's filter.</summary>
    public List<StudySlide> Slides { get; }

    private string StainColumn => map.Columns.GetValueOrDefault(Stains.Column, Stains.Column);

    /// <summary>Counts the slides that each reason leaves out, except those of excluded patients.</summary>
    public static IEnumerable<string> DescribeLeftOut(IEnumerable<StudySlide> slides)
    {
        var leftOut = slides.Where(slide => slide.Use is not (SlideUse.Used or SlideUse.PatientExcluded));
        foreach (var (reason, count) in leftOut.CountBy(slide => slide.Reason))
            yield return $"{Readable.Counted(count, "slide")} {(count == 1 ? "is" : "are")} left out: {reason}.";
    }

    /// <summary>Reports where some patients may get slides that the study does not want.</summary>
    public void Report(IEnumerable<string> patients, CohortProblems problems, List<string> notes)
    {
        if (protocol.Stain is not null && map.Columns.ContainsKey(Stains.Column))
            joined.Require(StainColumn, "the slides' stain");
        var used = Slides.Where(slide => slide.IsUsed).ToLookup(slide => slide.Patient);
        var withSeveral = patients.Select(id => used[id].ToList()).Where(own => own.Count > 1).ToList();
        if (joined.IsStore && withSeveral.Count > 0 && Stains.Selects(protocol.Stain) && !joined.Tables.Any(HasStains))
        {
            notes.Add($"Warning: no table states the slides' stain, so all count as {protocol.Stain}. If 0.3.0 or earlier made the store, "
                + "repeat 'slides extract': it records the stains, and encodes nothing again.");
        }

        foreach (var rows in tables)
        {
            if (rows.NamesSlides)
                NoteMixtures(rows, withSeveral, notes);
            else if (withSeveral.Count > 0)
                ReportUnnamed(rows.Table, withSeveral, problems, notes);
        }
    }

    private bool IsRelevant(DelimitedTable table) =>
        joined.SlideConditionsOf(table).Any() || HasStains(table) || ListKindColumns(table).Any();

    /// <summary>Lists the columns that may tell a patient's slides apart, by their names or by their values.</summary>
    private IEnumerable<string> ListKindColumns(DelimitedTable table)
    {
        if (!joined.Patients.Any(id => listed[id].Count() > 1 && joined.AllRowsOf(table, id).Count > 1))
            return [];
        return table.Columns.Where(column => table.Has(column) && StatesKinds(table, column));
    }

    private bool HasStains(DelimitedTable table) => table.Has(StainColumnOf(table));

    /// <summary>Gets a table's column of stains. A store has its own, whatever the map calls the hospital's.</summary>
    private string StainColumnOf(DelimitedTable table) => table.Has(StainColumn) ? StainColumn : Stains.Column;

    private StudySlide Judge(StudySlide slide)
    {
        foreach (var rows in tables.Where(rows => rows.NamesSlides))
        {
            var own = rows.Of(slide);
            var conditions = joined.SlideConditionsOf(rows.Table).ToList();
            if (own.Count == 0 && conditions.Count > 0)
                return slide.Mark(SlideUse.NotSelected, $"no row states its '{conditions[0].Column}'");
            foreach (var condition in conditions)
            {
                own = own.FindAll(condition.IsMetBy);
                if (own.Count == 0)
                    return slide.Mark(SlideUse.NotSelected, condition.Reason);
            }
        }

        return HasOtherStain(slide) ? slide.Mark(SlideUse.OtherStain, $"another stain than {protocol.Stain}") : slide;
    }

    /// <summary>Gets whether any table states another stain for a slide. The slide table is asked last.</summary>
    private bool HasOtherStain(StudySlide slide)
    {
        var wanted = protocol.Stain;
        if (!Stains.Selects(wanted))
            return false;
        foreach (var rows in tables.Where(rows => HasStains(rows.Table)))
        {
            var own = rows.NamesSlides ? rows.Of(slide) : joined.RowsOf(rows.Table, slide.Patient);
            var stated = ListValues(rows.Table, StainColumnOf(rows.Table), own);
            if (stated.Count == 0)
                continue;
            if (!stated.Exists(stain => Stains.Matches(wanted, stain)))
                return true;

            // The hospital's word on this very slide overrules the colours. An accession number may name several slides.
            if (rows.NamesSlides && listed[slide.Patient].Count(other => other.Name == slide.Name) == 1)
                return false;
        }

        return false;
    }

    private void NoteMixtures(SlideRows rows, List<List<StudySlide>> patients, List<string> notes)
    {
        var chosen = joined.SlideConditionsOf(rows.Table).Select(condition => condition.Column).ToList();
        if (protocol.Stain is not null)
            chosen.Add(StainColumnOf(rows.Table));
        foreach (var column in ListKindColumns(rows.Table).Except(chosen, StringComparer.OrdinalIgnoreCase))
        {
            var mixed = patients.Select(own => ListValues(rows.Table, column, own.SelectMany(rows.Of))).Where(v => v.Count > 1).ToList();
            if (mixed.Count == 0)
                continue;
            var values = mixed.SelectMany(own => own).DistinctBy(CodeNormaliser.KeyOf)
                .OrderBy(SlideColumns.IsOtherSpecimen).ThenByDescending(SlideColumns.IsFirstSpecimen).ToList();
            notes.Add($"Warning: for {Readable.Counted(mixed.Count, "patient")}, the study joins slides that differ in '{column}' "
                + $"({string.Join(", ", values.Take(MaxShownValues))}). To use one kind, add to 'where' in the site's map: "
                + $"{DataDoubt.Quote(column)}: [{DataDoubt.Quote(values[0])}]");
        }
    }

    /// <summary>Reports the conditions on a table whose rows cannot be joined with single slides.</summary>
    private void ReportUnnamed(DelimitedTable table, List<List<StudySlide>> patients, CohortProblems problems, List<string> notes)
    {
        const string Remedy = "Give the table a row for each slide, with the slide's name. For a store, then repeat 'slides extract' "
            + "with this table: it records the names, and encodes nothing again.";
        var elsewhere = tables.Where(rows => rows.NamesSlides).SelectMany(rows => joined.SlideConditionsOf(rows.Table));
        foreach (var condition in joined.SlideConditionsOf(table).ExceptBy(elsewhere.Select(c => c.Column), c => c.Column))
        {
            var fault = $"The rows that '{condition.Column}' selects in {Path.GetFileName(table.Map.File)} name no slides, so all "
                + $"slides of {Readable.Counted(patients.Count, "patient")} with several";
            if (condition.DividesPatients && condition.IsAboutSlides)
                problems.Add(ErrorCodes.MapInvalid, $"{fault} would be used.", Remedy);
            else
                notes.Add($"Warning: {fault} are used. {Remedy}");
        }
    }

    private static bool StatesKinds(DelimitedTable table, string column)
    {
        var values = table.DistinctCells(column);
        if (values.Length > MaxKinds || values.Length == table.Rows.Count)
            return false;
        return SlideColumns.DescribesSlides(column) || values.Any(SlideColumns.IsOtherSpecimen);
    }

    private static List<string> ListValues(DelimitedTable table, string column, IEnumerable<TableRow> rows) =>
        [.. rows.Select(row => table.Cell(row, column)).Where(cell => cell.Length > 0 && !MissingValue.IsUsualMark(cell, []))
            .DistinctBy(CodeNormaliser.KeyOf)];
}
