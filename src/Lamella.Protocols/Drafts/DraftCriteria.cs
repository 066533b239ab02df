namespace Lamella.Protocols;

/// <summary>The inclusion criteria of a draft, so that predictors and rounds fit the patients who meet them.</summary>
internal sealed class DraftCriteria
{
    private const string Range = "..";

    private readonly List<(Criterion Criterion, DraftColumn Column)> criteria;
    private readonly Dictionary<DraftTable, int[]> met;
    private readonly HashSet<(DraftTable Table, int Row)> contradicting = [];

    /// <param name="written">Criteria as in <see cref="DraftOptions.Include"/>.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ColumnUnknown"/>, <see cref="ErrorCodes.UsageWrong"/>.</exception>
    public DraftCriteria(IReadOnlyList<string> written, IReadOnlyList<DraftTable> tables, CommonColumns common)
    {
        criteria = [.. written.Select(text => Parse(text, common))];
        met = tables.ToDictionary(table => table, CountMet);
        if (criteria.Count > 0 && !met.Values.Any(rows => rows.Contains(criteria.Count)))
            throw new LamellaException(ErrorCodes.CohortEmpty,
                $"No patient has {string.Join(" and ", criteria.Select(c => c.Criterion.Describe()))}.", "Correct --include.");
    }

    /// <summary>Gets whether a criterion reads a column.</summary>
    public bool Reads(DraftColumn column) => criteria.Exists(c => c.Column == column);

    /// <summary>Gets whether a row meets all criteria, and its patient keeps a slide.</summary>
    public bool Includes(DraftTable table, int row) => met[table][row] == criteria.Count && !table.Selection.RowsWithoutSlide.Contains(row);

    /// <summary>Gets whether a row states a value that a criterion excludes. A missing value states nothing.</summary>
    public bool Contradicts(DraftTable table, int row) => contradicting.Contains((table, row));

    /// <summary>Lets a criterion's column keep its type and all its codes when rows are dropped, since hospitals read these too.</summary>
    public DraftColumn FixType(DraftColumn own)
    {
        var common = criteria.Select(c => c.Column).FirstOrDefault(c => c.Name.Equals(own.Name, StringComparison.OrdinalIgnoreCase));
        if (common is null)
            return own;
        var (type, codes) = DraftGuess.TypeOf(common);
        return type == "code" ? own with { Codes = codes } : own with { IsNumber = true };
    }

    /// <summary>Gets whether a row meets the criteria before the first one that reads a column; all, if none does.</summary>
    public bool Reaches(DraftColumn column, DraftTable table, int row) =>
        !table.Selection.RowsWithoutSlide.Contains(row) && met[table][row] >= criteria.TakeWhile(c => c.Column != column).Count();

    /// <summary>Gets the columns of the criteria with a range.</summary>
    public IEnumerable<DraftColumn> Numbers => criteria.Where(c => c.Criterion.Codes is null).Select(c => c.Column);

    public ImmutableArray<Criterion> All => [.. criteria.Select(c => c.Criterion)];

    /// <summary>Divides a criterion into its column and its values.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.UsageWrong"/>.</exception>
    public static (string Column, string Values) Split(string text, IEnumerable<DraftColumn> columns) =>
        ColumnOption.Parse(text, columns) is ([.., not ('<' or '>' or '!')] name, [_, ..] values) ? (name, values)
        : throw Invalid(text, "");

    private static (Criterion, DraftColumn) Parse(string text, CommonColumns common)
    {
        var (name, values) = Split(text, common.All);
        var column = common.Named(name)!;
        var (type, codes) = DraftGuess.TypeOf(column);
        var limits = values.Split(Range, StringSplitOptions.TrimEntries)
            .Select(limit => limit.Length == 0 ? (double?)null : NumberCell.Parse(limit, '.')).ToList();
        var range = limits.Count > 2 || limits.Contains(double.NaN) || limits.TrueForAll(limit => limit is null) ? null
            : new Criterion(column.Name) { Min = limits[0], Max = limits[^1] };
        string? Find(string code) => Array.Find(codes, c => CodeNormaliser.KeyOf(c) == CodeNormaliser.KeyOf(code));

        // A code may contain a comma, and a range may choose among codes that are numbers, such as grades.
        string?[] chosen = Find(values) is { } one ? [one]
            : values.Contains(Range, StringComparison.Ordinal) && range is not null
                ? Array.FindAll(codes, code => NumberCell.Parse(code, '.') is var n && !(double.IsNaN(n) || n < range.Min || n > range.Max))
            : Array.ConvertAll(values.Split(','), Find);
        return (type switch
        {
            "number" => range ?? throw Invalid(text, $" Column '{column.Name}' holds numbers."),
            "code" when chosen.Length > 0 && !chosen.Contains(null) => new Criterion(column.Name) { Codes = [.. chosen.OfType<string>()] },
            not "code" => throw Invalid(text, $" Column '{column.Name}' has too many values for a criterion, or none."),
            _ => throw Invalid(text, $" The codes of column '{column.Name}' are: {string.Join(", ", codes)}."),
        }, column);
    }

    private static LamellaException Invalid(string text, string reason) => new(ErrorCodes.UsageWrong,
        $"Invalid value: --include {text}.{reason}", "Write codes as grade=2,3, and ranges as age=18.. or age=18..65.");

    /// <summary>Counts for each row the criteria that it meets before the first that it does not.</summary>
    private int[] CountMet(DraftTable table)
    {
        var rows = new int[table.Columns.Max(c => c.Cells.Length)];
        foreach (var (index, (criterion, column)) in criteria.Index())
        {
            var codes = DraftGuess.TypeOf(column).Codes;
            var variable = new Variable { Name = column.Name, Type = default, KnownAt = default, Codes = [.. codes] };
            foreach (var (row, value) in DraftGuess.ValuesOf(CommonColumns.Named(table, column.Name)!, codes).Index())
            {
                var isMet = criterion.Includes(variable, value);
                if (isMet && rows[row] == index)
                    rows[row]++;
                if (!isMet && !double.IsNaN(value))
                    contradicting.Add((table, row));
            }
        }

        return rows;
    }
}
