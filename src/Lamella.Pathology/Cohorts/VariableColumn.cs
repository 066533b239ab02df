namespace Lamella.Pathology;

/// <summary>Reads a variable's column patient by patient, and reports what is wrong with it or had to be decided.</summary>
internal sealed class VariableColumn
{
    private const int MaxShownLength = 40, MaxShownCells = 10, MaxShownLines = 5;

    private readonly JoinedTables joined;
    private readonly Variable variable;
    private readonly TaskSpec task;
    private readonly bool holdsDates;
    private readonly CellReader? reader;
    private readonly Dictionary<string, (CellKind Kind, int Count, int Line)> unusual = [];
    private readonly List<int> contradictions = [];

    /// <summary>The value that the map states for all patients; NaN for none.</summary>
    private readonly double constant;

    /// <summary>Finds the column, and adds an error if it is missing.</summary>
    public VariableColumn(JoinedTables joined, SiteMap map, TaskSpec task, Variable variable, string column, bool holdsDates)
    {
        (this.joined, this.task, this.variable, this.holdsDates) = (joined, task, variable, holdsDates);
        var code = variable.Codes.IndexOf(map.Always?.GetValueOrDefault(variable.Name) ?? "");
        constant = code < 0 ? double.NaN : code;
        reader = !map.HasNoColumnFor(variable.Name) && joined.Require(column, $"variable '{variable.Name}'") is { } table
            ? new CellReader(table, column, variable, map, holdsDates, joined.IsolatesPatients) : null;
    }

    /// <summary>Gets the variable, its column and its file, for a message.</summary>
    public string Place => $"Variable '{variable.Name}' (column '{reader!.Column}' of {reader.Table.Map.File})";

    /// <summary>Reads a patient's number, day, or index of the code; NaN if missing.</summary>
    /// <param name="mayDiffer">Whether the first value counts, and others in further rows are no error.</param>
    public double Read(string patient, bool mayDiffer = false)
    {
        var result = constant;
        var contradicts = false;
        foreach (var row in reader is null ? [] : joined.RowsOf(reader.Table, patient))
        {
            var cell = reader!.Table.Cell(row, reader.Column);
            var (kind, value) = reader.Read(cell);
            if (kind is not (CellKind.Plain or CellKind.Missing))
                unusual[cell] = unusual.TryGetValue(cell, out var seen) ? seen with { Count = seen.Count + 1 } : (kind, 1, row.Line);
            if (double.IsNaN(result))
            {
                result = value;
            }
            else if (!double.IsNaN(value) && value != result && !contradicts && !mayDiffer)
            {
                contradicts = true;
                contradictions.Add(row.Line);
            }
        }

        return result;
    }

    /// <summary>Reads a patient's cell in each row, and keeps nothing for <see cref="Report"/>.</summary>
    public IEnumerable<(CellKind Kind, double Value)> ListCells(string patient)
    {
        if (reader is null)
            return [(CellKind.Plain, constant)];
        return joined.RowsOf(reader.Table, patient).Select(row => reader.Read(reader.Table.Cell(row, reader.Column)));
    }

    /// <summary>Gets the cell that gives a patient her value, or else her first one; empty for none.</summary>
    public string ReadCell(string patient)
    {
        var cells = reader is null ? [] : joined.ListCells(reader.Table, reader.Column, patient);
        return cells.OrderBy(cell => double.IsNaN(reader!.Read(cell).Value)).FirstOrDefault("");
    }

    /// <summary>Finds a patient's first invalid cell; null for none.</summary>
    public string? FindInvalidCell(string patient)
    {
        if (reader is null)
            return null;
        var cells = joined.RowsOf(reader.Table, patient).Select(row => reader.Table.Cell(row, reader.Column));
        return cells.FirstOrDefault(cell => reader.Read(cell).Kind == CellKind.Invalid);
    }

    /// <summary>Gets the line of a patient's value, which is known.</summary>
    public int LineOf(string patient) => joined.RowsOf(reader!.Table, patient)
        .First(row => !double.IsNaN(reader.Read(reader.Table.Cell(row, reader.Column)).Value)).Line;

    /// <summary>Reports invalid values and contradictions, once for the whole column, and notes what was decided.</summary>
    public void Report(CohortProblems problems, List<string> notes)
    {
        ReportInvalid(problems);
        if (CellsOf(CellKind.Ambiguous) is [var doubtful, ..])
            problems.Add(ErrorCodes.CodeUnknown, $"{Place}, line {unusual[doubtful].Line}: in '{doubtful}', "
                + (holdsDates ? "either the day or the month may come first." : "the mark may stand before decimals or between thousands."),
                "In this table's entry of the site's map, write "
                    + (holdsDates ? "dates: dmy or dates: mdy." : "its decimal mark: decimal: ',' or decimal: '.'"));
        if (contradictions.Count > 0)
            problems.Add(ErrorCodes.PatientContradicts, $"{Place} has different values for the same patient, "
                + $"{Times(contradictions.Count)}; first in line{(contradictions.Count > 1 ? "s" : "")} "
                + $"{string.Join(", ", contradictions.Take(MaxShownLines))}.",
                task.OutcomeVariables.Contains(variable.Name)
                    ? "A study has one outcome for each patient. Write it into all her rows, such as her worst diagnosis, or keep one row."
                    : "Keep one row per patient, or correct the rows.");

        // Notes reach reports, so they quote no patient's value.
        if (CellsOf(CellKind.UsualMissing) is [_, ..] marks)
            notes.Add($"{Place}: read as missing: {string.Join(", ", marks.Select(m => $"'{m}'"))}.");
        if (CellsOf(CellKind.Thousands).Count > 0)
            notes.Add($"{Place}: a mark before three digits is read as one between thousands. The map's 'decimal' can change that.");
        if (CellsOf(CellKind.Decimals).Count > 0)
            notes.Add($"{Place}: a point before three digits is read as decimal. If it marks thousands, write decimal: ',' in the map.");
        if (CellsOf(CellKind.Limit).Count > 0)
            notes.Add($"{Place}: a cell with < or > is read as the limit itself. The map's 'codes' can give it another number.");
    }

    private void ReportInvalid(CohortProblems problems)
    {
        if (CellsOf(CellKind.Invalid) is not [_, ..] refused)
            return;
        var values = refused.Take(MaxShownCells).Select(cell => $"'{Shown(cell)}' {Times(unusual[cell].Count)}");
        var more = refused.Count > MaxShownCells ? $" and {refused.Count - MaxShownCells} more values" : "";
        var allowed = variable.Type == VariableType.Code ? string.Join(", ", variable.Codes) : holdsDates ? "dates" : "numbers";
        problems.Add(
            ErrorCodes.CodeUnknown,
            $"{Place} contains invalid values: {string.Join(", ", values)}{more}; first in line {refused.Min(c => unusual[c].Line)}. "
                + $"Allowed: {allowed}, an empty cell{string.Concat(variable.Missing.Select(m => ", " + m))}.",
            GetRemedy(refused));
    }

    /// <summary>Gets the remedy for invalid cells. It proposes no outcome as missing, which would exclude patients.</summary>
    private string GetRemedy(List<string> refused)
    {
        var (name, cells) = (Quoted(variable.Name), refused.Take(MaxShownCells).Select(cell => Quoted(Shown(cell))).ToList());
        if (!holdsDates && DateCell.IsWritten(refused[0]))
            return $"These are dates. For the days between two dates, write into the site's map: times: {{{name}: {{from: FIRST_DATE, to: "
                + $"{Quoted(reader!.Column)}}}}}";
        var isEvent = task is SurvivalTask survival && survival.Event == variable.Name;
        var wanted = isEvent ? "1_OR_0" : variable.Type == VariableType.Code ? "CODE" : "NUMBER";
        var correct = holdsDates ? "Correct the dates."
            : $"In the site's map, translate each value{(isEvent ? " to 1 for the event or 0 for none" : "")} "
                + $"(codes: {{{name}: {{{string.Join(", ", cells.Select(cell => $"{cell}: {wanted}"))}}}}}).";
        return $"{correct} List only what means 'unknown' in the map "
            + $"(missingIn: {{{name}: [{(task.OutcomeVariables.Contains(variable.Name) ? "VALUE" : string.Join(", ", cells))}]}}).";
    }

    /// <summary>Gets the cells of a kind, the most frequent first.</summary>
    private List<string> CellsOf(CellKind kind) => [.. unusual.Where(u => u.Value.Kind == kind).OrderByDescending(u => u.Value.Count)
        .ThenBy(u => u.Key, StringComparer.Ordinal).Select(u => u.Key)];

    private static string Times(int count) => count == 1 ? "once" : $"{count} times";

    private static string Quoted(string text) => $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";

    /// <summary>Shortens a cell for a message, and replaces control characters.</summary>
    private static string Shown(string cell)
    {
        var plain = string.Concat(cell.Take(MaxShownLength).Select(c => char.IsControl(c) ? '?' : c));
        return cell.Length > MaxShownLength ? plain + "\u2026" : plain;
    }
}
