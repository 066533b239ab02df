namespace Lamella.Pathology;

/// <summary>Reads a variable of the study from its column, or from the columns of which the map calculates it.</summary>
internal sealed class VariableReader
{
    private readonly VariableColumn? start;
    private readonly List<VariableColumn> columns;
    private readonly UnitConversion? conversion;
    private readonly HashSet<double> missingDays;

    /// <summary>Finds the columns, and adds an error for each that is missing.</summary>
    public VariableReader(StudyProtocol protocol, SiteMap map, JoinedTables joined, string name)
    {
        Variable = protocol.Dictionary.First(v => v.Name == name);
        var (to, from) = SourceOf(map, name);
        conversion = map.Convert.GetValueOrDefault(name);
        missingDays = [.. map.MissingIn.GetValueOrDefault(name, []).Select(cell => NumberCell.Parse(cell, '.'))];
        start = from.Length > 0 ? new VariableColumn(joined, map, protocol.Task, Variable, from, holdsDates: true) : null;
        columns = [.. to.Select(column => new VariableColumn(joined, map, protocol.Task, Variable, column, start is not null))];
    }

    public Variable Variable { get; }

    /// <summary>Gets the last of several columns, such as the last contact; null if there is only one.</summary>
    public VariableColumn? Fallback => columns.Count > 1 ? columns[^1] : null;

    /// <summary>Gets the columns of a variable.</summary>
    public static TimeColumns SourceOf(SiteMap map, string name) =>
        map.Times.GetValueOrDefault(name) ?? new TimeColumns([map.Columns.GetValueOrDefault(name, name)]);

    /// <summary>Reads a patient's number or the index of the code; NaN if missing.</summary>
    public double Read(string patient)
    {
        var value = Read(patient, out _);
        var notKnown = Variable.Codes.IndexOf(Variable.NotKnown);
        return double.IsNaN(value) && notKnown >= 0 ? notKnown : value;
    }

    /// <summary>Lists a patient's value in each of the columns, of which the first known one counts.</summary>
    public IEnumerable<double> ReadEach(string patient) => columns.Select(column => column.Read(patient, mayDiffer: true));

    /// <inheritdoc cref="VariableColumn.ReadCell"/>
    public string ReadCell(string patient) => columns[0].ReadCell(patient);

    /// <summary>Reads the first value of a column that may differ between a patient's rows.</summary>
    public double ReadFirst(string patient) => columns[0].Read(patient, mayDiffer: true);

    /// <summary>Reads a patient's value, and gets the column that has it.</summary>
    public double Read(string patient, out VariableColumn source)
    {
        var value = (source = columns[0]).Read(patient);
        for (var i = 1; i < columns.Count && double.IsNaN(value); i++)
            value = (source = columns[i]).Read(patient);
        if (start is null)
            return value;
        var days = value - start.Read(patient);
        return missingDays.Contains(days) ? double.NaN : conversion?.Apply(days) ?? days;
    }

    /// <summary>Gets whether a patient has a code that neither dictionary nor map knows.</summary>
    public bool HasUnlistedCode(string patient) => FindUnlistedCode(patient) is not null;

    /// <summary>Finds a patient's code that neither dictionary nor map knows; null for none.</summary>
    public string? FindUnlistedCode(string patient) => Variable.Type == VariableType.Code ? columns[0].FindInvalidCell(patient) : null;

    /// <summary>Gets whether a patient has any value, valid or not.</summary>
    public bool IsFilled(string patient) =>
        columns[0].ListCells(patient).Any(cell => cell.Kind == CellKind.Invalid || !double.IsNaN(cell.Value));

    /// <summary>Lists the different codes in a patient's rows.</summary>
    public IEnumerable<string> ListCodes(string patient) => columns[0].ListCells(patient)
        .Where(cell => !double.IsNaN(cell.Value)).Select(cell => Variable.Codes[(int)cell.Value]).Distinct();

    /// <summary>Reports invalid values, and notes what was decided.</summary>
    public void Report(CohortProblems problems, List<string> notes)
    {
        start?.Report(problems, notes);
        columns.ForEach(column => column.Report(problems, notes));
    }
}
