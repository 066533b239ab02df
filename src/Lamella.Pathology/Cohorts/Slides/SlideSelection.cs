namespace Lamella.Pathology;

/// <summary>
/// Selects a study's slides among those of its patients. The map's filter and the protocol's criteria have selected rows, and a slide
/// follows the rows that name it. Then the stain must be the study's.
/// </summary>
internal sealed class SlideSelection
{
    private readonly StudyProtocol protocol;
    private readonly SiteMap map;
    private readonly JoinedTables joined;
    private readonly List<SlideRows> tables;
    private readonly ILookup<string, StudySlide> listed;

    /// <summary>The tables that state stains, each with its column. The slide table comes last.</summary>
    private readonly OrderedDictionary<SlideRows, string> stainColumns = [];

    /// <exception cref="LamellaException">The slide table is missing or invalid.</exception>
    public SlideSelection(StudyProtocol protocol, SiteMap map, string folder, JoinedTables joined)
    {
        this.protocol = protocol;
        this.map = map;
        this.joined = joined;
        SlideOwnerTable.Validate(folder, map, joined.SlideTable);
        listed = ListedSlides.Read(folder, map, joined.SlideTable).ToLookup(slide => slide.Patient, ComposedText.Comparer);
        var slides = joined.Patients.SelectMany(id => listed[id], (id, slide) => slide with { Patient = id }).ToList();
        tables = [.. joined.Tables.Select(table => new SlideRows(joined, table, map, slides))];
        foreach (var rows in protocol.Stain is null ? [] : tables)
        {
            if (FindStainColumn(rows.Table) is { } column)
                stainColumns[rows] = column;
        }

        Slides = slides.ConvertAll(Judge);
    }

    /// <summary>Gets the slides of all patients who pass the map's filter.</summary>
    public List<StudySlide> Slides { get; }

    /// <summary>Counts the slides that each reason leaves out, except those of excluded patients.</summary>
    public static IEnumerable<string> DescribeLeftOut(IEnumerable<StudySlide> slides)
    {
        var leftOut = slides.Where(slide => slide.Use is not (SlideUse.Used or SlideUse.PatientExcluded));
        foreach (var (reason, count) in leftOut.CountBy(slide => slide.Reason))
            yield return $"{Readable.Counted(count, "slide")} {(count == 1 ? "is" : "are")} left out: {reason}.";
    }

    /// <summary>Reports where some patients may get slides that the study does not want.</summary>
    /// <returns>The warnings. Errors go to <paramref name="problems"/>.</returns>
    public List<string> Review(IEnumerable<string> patients, CohortProblems problems)
    {
        if (protocol.Stain is not null && map.Columns.TryGetValue(Stains.Column, out var mapped))
            joined.Require(mapped, "the slides' stain");
        var used = Slides.Where(slide => slide.IsUsed).ToLookup(slide => slide.Patient);
        var withSeveral = patients.Select(id => used[id].ToList()).Where(own => own.Count > 1).ToList();
        if (withSeveral.Count == 0)
            return [];

        var mixtures = new SlideMixtures(withSeveral);
        var warnings = mixtures.ReportUnnamed(tables, problems);
        foreach (var rows in tables.Where(rows => withSeveral.Exists(own => joined.AllRowsOf(rows.Table, own[0].Patient).Count > 1)))
            warnings.AddRange(mixtures.Describe(rows, stainColumns.GetValueOrDefault(rows)));
        if (joined.IsStore && Stains.Selects(protocol.Stain) && stainColumns.Count == 0)
        {
            warnings.Add($"Warning: no table states the slides' stain, so all count as {protocol.Stain}. If 0.3.0 or earlier made the "
                + "store, repeat 'slides extract': it records the stains, and encodes nothing again.");
        }

        return warnings;
    }

    /// <summary>Finds a table's column of stains. A store has its own, whatever the map calls the hospital's.</summary>
    private string? FindStainColumn(DelimitedTable table)
    {
        if (map.Columns.TryGetValue(Stains.Column, out var mapped) && table.Has(mapped))
            return mapped;
        if (table.Has(Stains.Column))
            return Stains.Column;
        bool HoldsStains(string column) => StainColumns.HoldsStains(column, [.. table.DistinctCells(column)], table.Rows.Count);
        return mapped is null ? table.Columns.Where(table.Has).FirstOrDefault(HoldsStains) : null;
    }

    private StudySlide Judge(StudySlide slide)
    {
        foreach (var rows in tables.Where(rows => rows.Conditions.Count > 0 && rows.NamesSlides))
        {
            var own = rows.Of(slide);
            if (own.Count == 0)
                return slide.Mark(SlideUse.NotSelected, $"no row states its '{rows.Conditions[0].Column}'");
            foreach (var condition in rows.Conditions)
            {
                own = own.FindAll(condition.IsMetBy);
                if (own.Count == 0)
                    return slide.Mark(SlideUse.NotSelected, condition.Reason);
            }
        }

        return HasOtherStain(slide) ? slide.Mark(SlideUse.OtherStain, $"another stain than {protocol.Stain}") : slide;
    }

    /// <summary>Gets whether any table states another stain for a slide.</summary>
    private bool HasOtherStain(StudySlide slide)
    {
        foreach (var (rows, column) in stainColumns)
        {
            var own = rows.NamesSlides ? rows.Of(slide) : joined.RowsOf(rows.Table, slide.Patient);
            var stated = rows.ListValues(column, own);
            if (stated.Count == 0)
                continue;
            if (!stated.Exists(stain => Stains.Matches(protocol.Stain, stain)))
                return true;

            // The hospital's word on this very slide overrules the colours. An accession number may name several slides.
            if (rows.NamesSlides && listed[slide.Patient].Count(other => other.Name == slide.Name) == 1)
                return false;
        }

        return false;
    }
}
