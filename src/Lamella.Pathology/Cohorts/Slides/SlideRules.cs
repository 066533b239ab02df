namespace Lamella.Pathology;

/// <summary>
/// Decides whether a study uses a slide. The map's filter and the protocol's criteria have selected rows, and a slide follows the rows that
/// name it. Then the stain must be the study's.
/// </summary>
internal sealed class SlideRules
{
    private readonly StudyProtocol protocol;
    private readonly JoinedTables joined;
    private readonly ILookup<string, StudySlide> listed;

    /// <param name="patient">The only patient whose rows may show what a column means; null for all.</param>
    public SlideRules(StudyProtocol protocol, SiteMap map, JoinedTables joined, List<StudySlide> slides, string? patient)
    {
        this.protocol = protocol;
        this.joined = joined;
        listed = slides.ToLookup(slide => slide.Patient);
        Tables = [.. joined.Tables.Select(table => new SlideRows(joined, table, map, slides, patient))];
        foreach (var rows in protocol.Stain is null ? [] : Tables)
        {
            if (FindStainColumn(rows.Table, map, patient) is { } column)
                StainColumnOf[rows] = column;
        }
    }

    public List<SlideRows> Tables { get; }

    /// <summary>Gets the tables that state stains, each with its column. The slide table comes last.</summary>
    public OrderedDictionary<SlideRows, string> StainColumnOf { get; } = [];

    public StudySlide Judge(StudySlide slide)
    {
        if (!slide.IsUsed)
            return slide;

        foreach (var rows in Tables.Where(rows => rows.Conditions.Count > 0 && rows.NamesSlides))
        {
            var own = rows.Of(slide);
            if (own.Count == 0)
                return slide.Mark(SlideUse.NotSelected, $"no row states its '{rows.Conditions[0].Column}'");
            foreach (var condition in rows.Conditions)
            {
                own = own.FindAll(condition.IsMetBy);
                if (own.Count == 0)
                    return slide.Mark(SlideUse.NotSelected, condition.Reason);
                slide = slide with { ChosenAs = $"{slide.ChosenAs} {rows.Table.Cell(own[0], condition.Column)}" };
            }
        }

        return JudgeStain(slide);
    }

    /// <summary>Leaves out a slide for which any table states another stain.</summary>
    private StudySlide JudgeStain(StudySlide slide)
    {
        foreach (var (rows, column) in StainColumnOf)
        {
            var own = rows.NamesSlides ? rows.Of(slide) : joined.RowsOf(rows.Table, slide.Patient);
            var stated = rows.ListValues(column, own);
            if (stated.Count == 0)
                continue;
            if (!stated.Exists(stain => Stains.Matches(protocol.Stain, stain)))
                return slide.Mark(SlideUse.OtherStain, $"another stain than {protocol.Stain}");

            // The hospital's word on this very slide overrules the colours. An accession number may name several slides.
            if (rows.NamesSlides && listed[slide.Patient].Count(other => other.Name == slide.Name) == 1)
                return slide with { HasStatedStain = !joined.IsStore || rows.Table != joined.SlideTable };
        }

        return slide;
    }

    /// <summary>Finds a table's column of stains. A store has its own, whatever the map calls the hospital's.</summary>
    private string? FindStainColumn(DelimitedTable table, SiteMap map, string? patient)
    {
        bool Has(string column) => table.Has(column) && (patient is null || table.UniqueColumns.Contains(table.NameOf(column)));
        if (map.Columns.TryGetValue(Stains.Column, out var mapped) && Has(mapped))
            return mapped;
        if (Has(Stains.Column))
            return Stains.Column;
        if (mapped is not null)
            return null;

        if (patient is null)
            return table.Columns.Where(Has).FirstOrDefault(c => StainColumns.HoldsStains(c, [.. table.DistinctCells(c)], table.Rows.Count));
        var own = joined.AllRowsOf(table, patient);
        return table.UniqueColumns.FirstOrDefault(c => StainColumns.NamesOwnStains(c, own.ConvertAll(row => table.Cell(row, c))));
    }
}
