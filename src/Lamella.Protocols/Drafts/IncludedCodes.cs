namespace Lamella.Protocols;

/// <summary>Takes a draft's codes from its included patients, because protocol, report and passport quote each code.</summary>
internal sealed class IncludedCodes
{
    /// <summary>The reader refuses to fill in half of the values. A draft stays below that, as its counts may differ.</summary>
    private const double MaxFilledShare = 0.4;

    private readonly DraftPlan plan;

    /// <summary>The rows of the patients who have a slide; all rows of a table that does not tell.</summary>
    private readonly HashSet<int> hasSlide;

    /// <summary>The rows of the patients who meet the criteria, and have a hospital.</summary>
    private readonly List<int> eligible;

    /// <summary>The rows of the eligible patients who have an outcome.</summary>
    private readonly List<int> included;

    public IncludedCodes(DraftPlan plan)
    {
        this.plan = plan;
        var hospitals = plan.Sites.Select(site => plan.HospitalOf(site.Table, site.Cell)).ToHashSet();
        var inDoubt = hospitals.Where(plan.HasDoubtfulCriterion).ToHashSet();
        eligible = [.. Enumerable.Range(0, plan.Rows.Count).Where(MayTakePart)];
        included = eligible.FindAll(plan.HasOutcome);
        hasSlide = [.. plan.Tables.SelectMany(MarkSlides).Index().Where(row => row.Item).Select(row => row.Index)];

        bool MayTakePart(int row)
        {
            var (_, hospital, isIncluded) = plan.Rows[row];
            return hospitals.Contains(hospital) && (isIncluded || inDoubt.Contains(hospital));
        }
    }

    /// <inheritdoc cref="included"/>
    public IReadOnlyList<int> Included => included;

    /// <summary>Lists the codes that the dictionary gets.</summary>
    public List<string> List(DraftColumn column)
    {
        var all = DraftGuess.TypeOf(column).Codes;

        // A criterion must also read those whom it excludes. SelectedCodes has merged their rare codes.
        if (plan.Criteria.Reads(column))
            return [.. all];

        // A frequent code describes nobody, and a study of another outcome needs it.
        var frequent = Count(column, eligible).Where(code => code.Value >= Variable.MinPatientsOfCode).Select(code => code.Key);
        var present = Count(column).Keys.Union(column == plan.Outcome ? plan.Task.Codes : frequent);
        var codes = all.Intersect(present).ToList();

        // A variable needs two codes.
        while (codes.Count < 2)
            codes.Add(SelectedCodes.NameOthers(codes));
        return codes;
    }

    /// <summary>Counts the included patients of each code that they have.</summary>
    public Dictionary<string, int> Count(DraftColumn column) => Count(column, included);

    /// <summary>Lists the codes whose words may describe one of a few included patients.</summary>
    public List<string> ListRare(DraftColumn column)
    {
        var counts = Count(column, included.FindAll(hasSlide.Contains));
        var unusual = GeneralKnowledge.ListUnusual([.. DraftGuess.TypeOf(column).Codes]).Intersect(Count(column).Keys);
        return [.. unusual.Where(code => counts.GetValueOrDefault(code) < Variable.MinPatientsOfCode)];
    }

    /// <summary>Gets whether so many patients of a hospital lack a predictor that its most frequent code would be a false one.</summary>
    public bool HasNotKnown(DraftColumn column)
    {
        var codes = DraftGuess.TypeOf(column).Codes;
        if (codes.Length == 0 || !plan.IsPredictor(column) || plan.Criteria.Reads(column))
            return false;

        var values = DraftGuess.ValuesOf(column, codes);
        var patients = included.Where(hasSlide.Contains).DistinctBy(row => plan.Rows[row]).ToList();
        var hospitals = patients.GroupBy(row => plan.Rows[row].Hospital).Select(own => own.ToList());
        return hospitals.Append(patients).Any(LacksOften);

        // Nothing is filled in at a hospital that has no value at all.
        bool LacksOften(List<int> rows)
        {
            var missing = rows.Count(row => double.IsNaN(values[row]));
            return missing >= Variable.MinPatientsOfCode && missing < rows.Count && missing > MaxFilledShare * rows.Count;
        }
    }

    /// <summary>Lets the maps read the other codes as missing, so that wider criteria or a prediction do not stop at them.</summary>
    public void ReadOthersAsMissing()
    {
        foreach (var column in plan.Variables.Where(column => column != plan.Time && column != plan.Event))
        {
            // A code may also be only in rows that the study does not select, and a map must not translate into it.
            var codes = DraftGuess.TypeOf(column).Codes;
            var merged = plan.Tables.SelectMany(table => table.Decisions.ListMergedCodes(CommonColumns.OwnName(table, column))).ToList();
            var all = codes.Length == 0 ? codes : codes.Union(merged);
            var others = all.Except(List(column)).Select(CodeNormaliser.KeyOf).ToHashSet();
            if (others.Count == 0)
                continue;

            foreach (var table in plan.Tables)
            {
                var own = CommonColumns.Named(table, column.Name)!;
                var cells = own.Cells.Union(merged).Where(cell => others.Contains(CodeNormaliser.KeyOf(cell))).ToList();
                table.Decisions.ReadAsMissing(own.Name, cells);
                table.Decisions.OmittedCodes.UnionWith(cells);
            }
        }
    }

    private IEnumerable<bool> MarkSlides(DraftTable table)
    {
        var ids = plan.PatientOf(table).Cells;
        var names = CommonColumns.Find(table, table.BagColumn ?? "")?.Cells ?? ids;
        var marked = ids.Zip(names, (id, name) => table.LinkedPatients.Contains(id) || table.BagNames.Contains(name)).ToList();
        var owners = ids.Where((_, row) => marked[row]).ToHashSet();
        return ids.Select(id => owners.Count == 0 || owners.Contains(id));
    }

    private Dictionary<string, int> Count(DraftColumn column, List<int> rows)
    {
        var codes = DraftGuess.TypeOf(column).Codes;
        if (codes.Length == 0 || column == plan.Time || column == plan.Event)
            return [];

        var values = DraftGuess.ValuesOf(column, codes);
        var known = rows.Where(row => !double.IsNaN(values[row])).DistinctBy(row => (plan.Rows[row], values[row]));
        return known.CountBy(row => codes[(int)values[row]]).ToDictionary();
    }
}
