namespace Lamella.Pathology;

/// <summary>A filter of the map or a criterion of the protocol, as it applies to the rows of one table.</summary>
/// <param name="Reason">Why it leaves out a slide.</param>
/// <param name="Judge">Gets whether a row meets it; null if the row states nothing.</param>
internal sealed record RowCondition(DelimitedTable Table, string Column, string Reason, Func<TableRow, bool?> Judge)
{
    /// <summary>Gets whether its name says that it is about the kind of slide.</summary>
    public bool IsAboutSlides { get; init; } = SlideColumns.DescribesSlides(Column);

    /// <summary>Gets whether it is on a column that the slide table repeats from a patient table.</summary>
    public bool IsRepeated { get; init; }

    /// <summary>Gets whether some patient has a row that meets it and one that fails it.</summary>
    public bool DividesPatients { get; init; }

    /// <summary>Gets whether it chooses among a patient's slides, and not only among patients.</summary>
    public bool SelectsSlides => IsAboutSlides || DividesPatients;

    /// <summary>Creates the condition that a cell is one of some values, however it is spelt.</summary>
    public static RowCondition OfFilter(DelimitedTable table, string column, ImmutableArray<string> values)
    {
        var keys = values.Select(CodeNormaliser.KeyOf).ToHashSet();
        var passing = values.ToHashSet();
        passing.UnionWith(table.DistinctCells(column).Where(cell => keys.Contains(CodeNormaliser.KeyOf(cell))));
        return new RowCondition(table, column, $"not selected by the map's filter on '{column}'", row =>
        {
            var cell = table.Cell(row, column);
            if (passing.Contains(cell))
                return true;
            return cell.Length == 0 ? null : false;
        });
    }

    /// <summary>Keeps each patient's rows that meet it. Exports of visits state a value once, so empty rows follow her others.</summary>
    public void KeepMatching(Dictionary<string, List<TableRow>> patients)
    {
        foreach (var patient in patients.Keys.Where(id => !patients[id].Exists(row => Judge(row) is true)).ToList())
            patients[patient] = [];
        DropOthers(patients);
    }

    /// <summary>Leaves only the rows that meet it to each patient who has one that fails it.</summary>
    public void DropOthers(Dictionary<string, List<TableRow>> patients)
    {
        foreach (var (patient, rows) in patients.Where(own => own.Value.Exists(row => Judge(row) is false)).ToList())
            patients[patient] = rows.FindAll(row => Judge(row) is true);
    }

    /// <summary>Gets whether a row meets it. An empty cell repeats the patient's value, unless values differ within patients.</summary>
    public bool IsMetBy(TableRow row) => Judge(row) ?? !DividesPatients;
}
