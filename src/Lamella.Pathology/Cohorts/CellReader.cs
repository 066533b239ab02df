namespace Lamella.Pathology;

/// <summary>Turns the cells of one column into a variable's values. Each different cell is judged once.</summary>
internal sealed class CellReader
{
    private readonly Variable variable;
    private readonly string[] cells;
    private readonly UnitConversion? conversion;
    private readonly bool holdsDates;
    private readonly bool isolatesPatients;
    private readonly HashSet<string> missing, missingKeys;
    private readonly Dictionary<string, string> codes = [];
    private readonly Dictionary<string, string> codesByKey;
    private readonly Dictionary<string, (CellKind Kind, double Value)> judged = [];
    private readonly Lazy<char?> mark;
    private readonly Lazy<bool> isMarkDoubtful;
    private readonly IReadOnlyList<string> fractions;
    private readonly Lazy<string> order;

    /// <param name="holdsDates">Whether the cells are dates from which the variable is calculated.</param>
    public CellReader(DelimitedTable table, string column, Variable variable, SiteMap map, bool holdsDates, bool isolatesPatients)
    {
        this.isolatesPatients = isolatesPatients;
        (Table, Column, this.variable, this.holdsDates, cells) = (table, column, variable, holdsDates,
            Array.ConvertAll(table.DistinctCells(column), cell => UnitCell.Convert(cell, variable.Unit) ?? cell));
        conversion = holdsDates ? null : map.Convert.GetValueOrDefault(variable.Name);
        var own = variable.Missing.Concat(map.MissingIn.GetValueOrDefault(variable.Name, [])).ToList();
        missing = ["", .. map.Missing, .. own, .. own.Select(CodeNormaliser.Of)];
        missingKeys = [.. missing.Select(CodeNormaliser.KeyOf)];

        // The site's own codes take precedence.
        var all = (map.Codes.GetValueOrDefault(variable.Name) ?? []).OrderBy(c => c.Key, StringComparer.Ordinal)
            .Select(c => (Cell: c.Key, Code: c.Value)).Concat(variable.Codes.Select(code => (Cell: code, Code: code))).ToList();
        foreach (var (cell, code) in all.Concat(all.Select(c => (CodeNormaliser.Of(c.Cell), c.Code))))
            codes.TryAdd(cell, code);
        codesByKey = codes.GroupBy(c => CodeNormaliser.KeyOf(c.Key), c => c.Value).Where(g => g.Distinct().Count() == 1)
            .ToDictionary(g => g.Key, g => g.First());
        mark = new(() => table.Map.Decimal ?? FindMark(GetMarkOfScale()));

        // Programs that separate with semicolons usually write decimal commas.
        isMarkDoubtful = new(() => table.Separator == ';' && GetMarkOfScale() is null && FindMark('.') != FindMark(','));
        fractions = NumberCell.FindFractions(cells);
        order = new(() => table.Map.Dates.Length > 0 || isolatesPatients ? table.Map.Dates
            : DateCell.FindOrder(table.Columns.SelectMany(table.DistinctCells).Where(DateCell.IsWritten)));
    }

    public DelimitedTable Table { get; }

    public string Column { get; }

    /// <summary>Gets what a cell is, and its number, day, or index of its code; NaN if it has none.</summary>
    public (CellKind Kind, double Value) Read(string cell) => judged.TryGetValue(cell, out var known) ? known
        : judged[cell] = Convert(cell);

    /// <summary>A cell that states its unit is converted by that, and any other by the map.</summary>
    private (CellKind, double) Convert(string cell)
    {
        var (kind, value) = Judge(cell);
        return kind == CellKind.Invalid && UnitCell.Convert(cell, variable.Unit) is { } bare ? Judge(bare)
            : (kind, conversion?.Apply(value) ?? value);
    }

    /// <summary>Read alone, a cell's own mark is decimal. Other patients' cells can make that an error, but no other number.</summary>
    private char? GetMark(string cell)
    {
        var isOverruled = Table.Map.Decimal is null && mark.Value is { } guessed && !cell.Contains(guessed);
        return isolatesPatients && isOverruled ? null : mark.Value;
    }

    private char? FindMark(char? assumed) => NumberCell.FindMark(cells, Table.Columns.Select(Table.DistinctCells), assumed);

    /// <summary>Gets the decimal mark that gives the ambiguous cells the variable's order of magnitude; null if neither fits.</summary>
    private char? GetMarkOfScale()
    {
        var scale = Math.Max(Math.Abs(variable.Typical ?? 0), variable.Spread ?? 0);
        var doubtful = Array.FindAll(cells, NumberCell.IsAmbiguous);
        bool Fits(char candidate) =>
            2 * doubtful.Count(cell => Math.Abs(NumberCell.Parse(cell, candidate)) / scale is > 0.1 and < 10) > doubtful.Length;
        return Table.Separator == ',' ? null : Fits('.') ? '.' : Fits(',') ? ',' : null;
    }

    private (CellKind, double) Judge(string cell)
    {
        var plain = CodeNormaliser.Of(cell);
        if (missing.Contains(cell) || missing.Contains(plain))
            return (CellKind.Missing, double.NaN);
        if ((codes.GetValueOrDefault(cell) ?? codes.GetValueOrDefault(plain)) is { } code)
            return Translate(code);
        var (kind, value) = holdsDates ? ReadDate(cell) : ReadNumber(cell);
        if (variable.Type != VariableType.Code && !double.IsNaN(value))
            return (kind, value);
        var key = CodeNormaliser.KeyOf(cell);
        return codesByKey.TryGetValue(key, out code) ? Translate(code)
            : kind == CellKind.Plain && key[0] != '0' && codes.TryGetValue(value.ToString("R"), out code) ? Translate(code)
            : missingKeys.Contains(key) ? (CellKind.Missing, double.NaN)
            : MissingValue.IsUsualMark(cell, cells) ? (CellKind.UsualMissing, double.NaN)
            : (kind == CellKind.Ambiguous && variable.Type != VariableType.Code ? kind : CellKind.Invalid, double.NaN);
    }

    /// <summary>A map may translate into what the study does not have, which <see cref="MapValidator"/> reports.</summary>
    private (CellKind, double) Translate(string code) =>
        (variable.Type == VariableType.Code ? variable.Codes.IndexOf(code) is >= 0 and var index ? index : double.NaN
            : NumberCell.Parse(code, '.')) is var value && !double.IsNaN(value) ? (CellKind.Plain, value) : (CellKind.Invalid, value);

    private (CellKind, double) ReadDate(string cell) => DateCell.Parse(cell, order.Value) is var day && !double.IsNaN(day)
        ? (CellKind.Plain, day) : (order.Value.Length == 0 && DateCell.IsWritten(cell) ? CellKind.Ambiguous : CellKind.Invalid, day);

    private (CellKind, double) ReadNumber(string cell)
    {
        var isAmbiguous = NumberCell.IsAmbiguous(cell);
        var value = NumberCell.Parse(cell, isAmbiguous ? GetMark(cell) : null);

        // The engine calculates in float32, so the number must be finite there too.
        return !float.IsFinite((float)value) ? (isAmbiguous ? CellKind.Ambiguous : CellKind.Invalid, double.NaN)
            : NumberCell.IsLimit(cell) ? (CellKind.Limit, value)
            : isAmbiguous && Table.Map.Decimal is null && Math.Abs(value) >= 1000 ? (CellKind.Thousands, value)
            : variable.Type == VariableType.Code ? (CellKind.Plain, value)
            : isAmbiguous && Table.Map.Decimal is null && isMarkDoubtful.Value ? (CellKind.Decimals, value)
            : fractions.Contains(cell) ? (CellKind.Fraction, value)
            : (CellKind.Plain, value);
    }
}

/// <summary>The kind of content in a cell.</summary>
internal enum CellKind
{
    Plain,

    /// <summary>Empty, or listed as missing.</summary>
    Missing,

    /// <summary>A usual mark for an unknown value that neither map nor dictionary lists.</summary>
    UsualMissing,

    /// <summary>A number with a mark between thousands, which the map does not confirm.</summary>
    Thousands,

    /// <summary>A number with a point before three decimals, which nothing confirms.</summary>
    Decimals,

    /// <summary>A number up to 1 beside percentages, which the map does not translate.</summary>
    Fraction,

    /// <summary>Below or above a number, which the map does not translate.</summary>
    Limit,

    /// <summary>A number or date that can be read in two ways.</summary>
    Ambiguous,

    Invalid,
}
