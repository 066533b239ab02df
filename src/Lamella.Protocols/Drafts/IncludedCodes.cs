namespace Lamella.Protocols;

/// <summary>Takes a draft's codes from its included patients, because protocol, report and passport quote each code.</summary>
internal sealed class IncludedCodes
{
    private readonly DraftPlan plan;

    /// <summary>The rows of the patients who meet the criteria, and have a hospital and an outcome.</summary>
    private readonly List<int> rows;

    public IncludedCodes(DraftPlan plan)
    {
        this.plan = plan;
        var hospitals = plan.Sites.Select(site => plan.HospitalOf(site.Table, site.Cell)).ToHashSet();
        var inDoubt = hospitals.Where(plan.HasDoubtfulCriterion).ToHashSet();
        var outcomes = new[] { plan.Outcome, plan.Time, plan.Event }.OfType<DraftColumn>().ToList();
        rows = [.. Enumerable.Range(0, plan.Rows.Count).Where(MayTakePart).Where(HasOutcome)];

        bool MayTakePart(int row)
        {
            var (_, hospital, isIncluded) = plan.Rows[row];
            return hospitals.Contains(hospital) && (isIncluded || inDoubt.Contains(hospital));
        }

        bool HasOutcome(int row) =>
            outcomes.TrueForAll(column => column.Cells[row].Length > 0 && !DraftGuess.Missing(column).Contains(column.Cells[row]));
    }

    /// <summary>Gets the number of patients below which a code describes single patients.</summary>
    public static int MinPatients => StartingPolicy.Value.MinCellSize;

    /// <summary>Lists the codes that the dictionary gets.</summary>
    public List<string> List(DraftColumn column)
    {
        var all = DraftGuess.TypeOf(column).Codes;

        // A criterion must also read those whom it excludes. SelectedCodes has merged their rare codes.
        if (plan.KeepsAllColumns || plan.Criteria.Reads(column))
            return [.. all];

        var present = column == plan.Outcome ? Count(column).Keys.Union(plan.Task.Codes) : Count(column).Keys;
        var codes = all.Intersect(present).ToList();

        // A variable needs two codes.
        while (codes.Count < 2)
            codes.Add(SelectedCodes.NameOthers(codes));
        return codes;
    }

    /// <summary>Counts the included patients of each code that they have.</summary>
    public Dictionary<string, int> Count(DraftColumn column)
    {
        var codes = DraftGuess.TypeOf(column).Codes;
        if (codes.Length == 0 || column == plan.Time || column == plan.Event)
            return [];

        var values = DraftGuess.ValuesOf(column, codes);
        var known = rows.Where(row => !double.IsNaN(values[row])).DistinctBy(row => (plan.Rows[row], values[row]));
        return known.CountBy(row => codes[(int)values[row]]).ToDictionary();
    }

    /// <summary>Names the codes that only a few included patients have; null for none.</summary>
    public string? DescribeRare(DraftColumn column)
    {
        var rare = Count(column).Where(code => code.Value < MinPatients).Select(code => code.Key).Order(StringComparer.Ordinal).ToList();
        return rare.Count == 0 ? null : $"fewer than {MinPatients} patients have {YamlText.ListOf(rare)}";
    }

    /// <summary>Lets the maps read the other codes as missing, so that wider criteria or a prediction do not stop at them.</summary>
    public void ReadOthersAsMissing()
    {
        foreach (var column in plan.Variables.Where(column => column != plan.Time && column != plan.Event))
        {
            var others = DraftGuess.TypeOf(column).Codes.Except(List(column)).Select(CodeNormaliser.KeyOf).ToHashSet();
            if (others.Count == 0)
                continue;

            foreach (var table in plan.Tables)
            {
                var own = CommonColumns.Named(table, column.Name)!;
                table.Decisions.ReadAsMissing(own.Name, own.Cells.Distinct().Where(cell => others.Contains(CodeNormaliser.KeyOf(cell))));
            }
        }
    }
}
