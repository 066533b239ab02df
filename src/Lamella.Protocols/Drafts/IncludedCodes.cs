namespace Lamella.Protocols;

/// <summary>Takes a draft's codes from its included patients, because protocol, report and passport quote each code.</summary>
internal sealed class IncludedCodes
{
    private readonly DraftPlan plan;

    /// <summary>The rows of the patients who meet the criteria, and have a hospital.</summary>
    private readonly List<int> eligible;

    /// <summary>Those of these rows that also have an outcome.</summary>
    private readonly List<int> included;

    public IncludedCodes(DraftPlan plan)
    {
        this.plan = plan;
        var hospitals = plan.Sites.Select(site => plan.HospitalOf(site.Table, site.Cell)).ToHashSet();
        var inDoubt = hospitals.Where(plan.HasDoubtfulCriterion).ToHashSet();
        var outcomes = new[] { plan.Outcome, plan.Time, plan.Event }.OfType<DraftColumn>().ToList();
        eligible = [.. Enumerable.Range(0, plan.Rows.Count).Where(MayTakePart)];
        included = eligible.FindAll(HasOutcome);

        bool MayTakePart(int row)
        {
            var (_, hospital, isIncluded) = plan.Rows[row];
            return hospitals.Contains(hospital) && (isIncluded || inDoubt.Contains(hospital));
        }

        bool HasOutcome(int row) =>
            outcomes.TrueForAll(column => column.Cells[row].Length > 0 && !DraftGuess.Missing(column).Contains(column.Cells[row]));
    }

    /// <summary>Lists the codes that the dictionary gets.</summary>
    public List<string> List(DraftColumn column)
    {
        var all = DraftGuess.TypeOf(column).Codes;

        // A criterion must also read those whom it excludes. SelectedCodes has merged their rare codes.
        if (plan.KeepsAllColumns || plan.Criteria.Reads(column))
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

    /// <summary>Names the codes that only a few included patients have; null for none.</summary>
    public string? DescribeRare(DraftColumn column)
    {
        var rare = Count(column).Where(code => code.Value < Variable.MinPatientsOfCode)
            .Select(code => code.Key).Order(StringComparer.Ordinal).ToList();
        return rare.Count == 0 ? null : $"fewer than {Variable.MinPatientsOfCode} patients have {YamlText.ListOf(rare)}";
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
