namespace Lamella.Protocols;

/// <summary>
/// Selects among a patient's rows and slides as the hospitals will, so that the draft's counts, variables and scales are the study's.
/// </summary>
internal sealed class DraftSelection
{
    private readonly TableOfSlides slides;
    private readonly DraftTable table;
    private readonly DraftCriteria criteria;
    private readonly List<int[]> patients;
    private readonly HashSet<string> included;

    /// <param name="table">The table of <paramref name="slides"/>, with the codes that the criteria read.</param>
    /// <param name="included">The columns of all criteria.</param>
    private DraftSelection(TableOfSlides slides, DraftTable table, List<int[]> patients, DraftCriteria criteria, HashSet<string> included)
    {
        this.slides = slides;
        this.table = table;
        this.patients = patients;
        this.criteria = criteria;
        this.included = included;
    }

    /// <param name="ids">Each table's column with the patient's id.</param>
    /// <exception cref="LamellaException">A criterion is invalid, or no row meets it.</exception>
    public static List<DraftTable> Apply(List<DraftTable> own, List<string> ids, DraftOptions options)
    {
        if (options is { BagDimension: 0, Include.Count: 0 })
            return own;
        var slides = own.Zip(ids, (table, id) => new TableOfSlides(table, id)).ToList();
        var tables = SelectedCodes.Apply(slides.ConvertAll(hospital => hospital.Table), ids, options);
        var patients = tables.Zip(ids, (table, id) => VisitRows.ListPatients(table, id, options.Site)).ToList();

        var included = options.Include.Select(ColumnOf).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var ofRows = options.Include.Where(text => SelectsRows(ColumnOf(text)));
        var criteria = new DraftCriteria([.. ofRows], tables, new CommonColumns(tables));
        var hospitals = tables.Select((table, i) => new DraftSelection(slides[i], table, patients[i], criteria, included)).ToList();
        var stain = options.BagDimension > 0 ? ChooseStain(hospitals) : null;
        return hospitals.ConvertAll(hospital => hospital.Select(stain, options.IsPilot));

        string ColumnOf(string criterion) => DraftCriteria.Split(criterion, tables[0].Columns).Column;

        // An outcome belongs to the whole patient.
        bool SelectsRows(string name)
        {
            var columns = tables.ConvertAll(table => CommonColumns.Named(table, name)!);
            var isOutcome = columns[0].Written is not null || name == options.Time;
            var isOfStore = slides.Zip(columns, (hospital, column) => hospital.StoreColumns.Contains(column.Name)).Contains(true);
            return !isOutcome && (isOfStore || columns.Zip(patients, VisitRows.Differs).Contains(true));
        }
    }

    private static string ChooseStain(List<DraftSelection> hospitals)
    {
        // A criterion on the stain is the author's own choice.
        if (hospitals.Exists(hospital => hospital.included.Contains(hospital.slides.StainColumn?.Name ?? Stains.Column)))
            return Stains.Any;

        var named = hospitals.Select(hospital => hospital.table.NamedStain).Distinct().ToList();
        if (named is [{ } marker] && hospitals.TrueForAll(hospital => !hospital.slides.StatedStains.Exists(Stains.IsStated)))
            return marker;
        return DraftStain.Choose([.. hospitals.SelectMany(hospital => hospital.patients, (hospital, rows) =>
            hospital.ListSlides(rows).ConvertAll(row => hospital.slides.StatedStains[row])).Where(stains => stains.Count > 0)]);
    }

    private DraftTable Select(string? stain, bool isPilot)
    {
        var found = new SelectedSlides { Stain = stain };
        var withoutSlide = new HashSet<int>();
        foreach (var rows in patients)
        {
            var selected = ListSlides(rows);
            var used = selected.FindAll(row => Stains.Matches(stain, slides.SureStains[row]));
            found.OtherStains.AddRange(selected.Except(used).Select(row => slides.SureStains[row]));
            var lacksBags = isPilot && !rows.Any(slides.HasBag);
            if (lacksBags || (selected.Count > 0 && used.Count == 0))
                withoutSlide.UnionWith(rows);
        }

        var kept = patients.SelectMany(ListKept).Order().ToList();
        found.RowsWithoutSlide.UnionWith(Enumerable.Range(0, kept.Count).Where(row => withoutSlide.Contains(kept[row])));
        var columns = table.Columns.Where(column => included.Contains(column.Name) || !slides.StoreColumns.Contains(column.Name));
        return (table with { Columns = [.. columns.Select(criteria.FixType)], Selection = found }).WithRows(kept);
    }

    /// <summary>Lists a row for each slide of a patient that meets the criteria.</summary>
    private List<int> ListSlides(int[] rows) =>
        [.. rows.Where(row => slides.Slides[row].Length > 0 && criteria.Includes(table, row)).DistinctBy(row => slides.Slides[row])];

    /// <summary>Lists the rows from which a patient's values are read. An excluded patient keeps one that says why.</summary>
    private IEnumerable<int> ListKept(int[] rows)
    {
        var meeting = Array.FindAll(rows, row => criteria.Includes(table, row));
        var failing = Array.FindAll(rows, row => criteria.Contradicts(table, row));
        if (meeting.Length == 0 && failing.Length > 0)
            return [failing[0]];
        return meeting.Union(rows.Except(failing)).DistinctBy(slides.OriginOf);
    }
}
