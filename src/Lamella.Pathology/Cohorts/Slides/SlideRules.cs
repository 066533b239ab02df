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
            // A store has its own column, whatever the map calls the hospital's.
            string[] columns = [map.Columns.GetValueOrDefault(Stains.Column, Stains.Column), Stains.Column];
            if (Array.Find(columns, rows.Table.Has) is { } column)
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
            if (own.TrueForAll(row => joined.IsOfOtherPatients(rows.Table, row)))
                return slide.Mark(SlideUse.NotSelected, InventoryReasons.Filtered);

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

            var isOfStore = joined.IsStore && rows.Table == joined.SlideTable;
            if (!stated.Exists(stain => Stains.Matches(protocol.Stain, stain)))
            {
                return isOfStore && MayBeOfColours(stated[0], joined.ListCells(rows.Table, column, slide.Patient))
                    ? slide with { HasOtherColours = true }
                    : slide.Mark(SlideUse.OtherStain, $"another stain than {protocol.Stain}");
            }

            // The hospital's word on this very slide overrules the colours. An accession number may name several slides.
            if (rows.NamesSlides && listed[slide.Patient].Count(other => other.Name == slide.Name) == 1)
                return slide with { HasStatedStain = !isOfStore };
        }

        return slide;
    }

    /// <summary>Gets whether a store may have judged a stain by the colours. Only DICOM gives it the name of a special stain.</summary>
    /// <param name="ofPatient">The stains of all slides of the same patient.</param>
    private static bool MayBeOfColours(string stain, IEnumerable<string> ofPatient)
    {
        var hasNamedStain = ofPatient.Any(other => other is not (Stains.Unnamed or Stains.Routine));
        return stain == Stains.Unnamed || (stain == Stains.Routine && !hasNamedStain);
    }
}
