namespace Lamella.Protocols;

/// <summary>The inclusion criteria of a draft, so that predictors and rounds fit the patients who meet them.</summary>
internal sealed class DraftCriteria
{
    private const string Range = "..";

    private readonly List<(Criterion Criterion, DraftColumn Column)> criteria;
    private readonly Dictionary<DraftTable, bool[]> included;

    /// <param name="written">Criteria as in <see cref="DraftOptions.Include"/>.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ColumnUnknown"/>, <see cref="ErrorCodes.UsageWrong"/>.</exception>
    public DraftCriteria(IReadOnlyList<string> written, IReadOnlyList<DraftTable> tables, CommonColumns common)
    {
        criteria = [.. written.Select(text => Parse(text, common))];
        included = tables.ToDictionary(table => table, Select);
        if (criteria.Count > 0 && !included.Values.Any(rows => rows.Contains(true)))
            throw new LamellaException(ErrorCodes.CohortEmpty,
                $"No patient has {string.Join(" and ", criteria.Select(c => c.Criterion.Describe()))}.", "Correct --include.");
    }

    /// <summary>Gets whether a criterion reads a column.</summary>
    public bool Reads(DraftColumn column) => criteria.Exists(c => c.Column == column);

    /// <summary>Gets whether a row meets all criteria.</summary>
    public bool Includes(DraftTable table, int row) => included[table][row];

    public ImmutableArray<Criterion> All => [.. criteria.Select(c => c.Criterion)];

    private static (Criterion, DraftColumn) Parse(string text, CommonColumns common)
    {
        if (text.Split('=', 2, StringSplitOptions.TrimEntries) is not [[_, ..] name, [_, ..] values] || name[^1] is '<' or '>' or '!')
            throw Invalid(text, "");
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
            "code" => throw Invalid(text, $" The codes of column '{column.Name}' are: {string.Join(", ", codes)}."),
            _ => throw Invalid(text, $" Column '{column.Name}' holds neither numbers nor a short list of codes."),
        }, column);
    }

    private static LamellaException Invalid(string text, string reason) => new(ErrorCodes.UsageWrong,
        $"Invalid value: --include {text}.{reason}", "Write codes as grade=2,3, and ranges as age=18.. or age=18..65.");

    private bool[] Select(DraftTable table)
    {
        var rows = Enumerable.Repeat(true, table.Columns.Max(c => c.Cells.Length)).ToArray();
        foreach (var (criterion, column) in criteria)
        {
            var codes = DraftGuess.TypeOf(column).Codes;
            var variable = new Variable { Name = column.Name, Type = default, KnownAt = default, Codes = [.. codes] };
            foreach (var (row, value) in DraftGuess.ValuesOf(CommonColumns.Named(table, column.Name)!, codes).Index())
                rows[row] &= criterion.Includes(variable, value);
        }

        return rows;
    }
}
