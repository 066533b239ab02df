namespace Lamella.Pathology;

/// <summary>
/// Finds the patients who would count as negative or censored although their outcome seems unknown: by its code, or by its empty form.
/// Only the map or the dictionary excludes them, so that an approved study keeps its patients.
/// </summary>
internal sealed class UnsureOutcomes
{
    private readonly JoinedTables joined;
    private readonly DelimitedTable table;
    private readonly string column;
    private readonly string variable;
    private readonly RedcapForm<TableRow> form;
    private readonly RedcapForm<TableRow> isolatedForm;
    private readonly List<string> openCells;
    private readonly bool excludesEmptyForms;
    private readonly bool isConfirmed;
    private readonly bool isEvent;

    /// <summary>The code of each such patient.</summary>
    private readonly List<string> found = [];

    private int incompleteForms;
    private int guessedForms;

    public UnsureOutcomes(StudyProtocol protocol, SiteMap map, JoinedTables joined, Variable outcome, DelimitedTable table, string column)
    {
        this.joined = joined;
        this.table = table;
        this.column = column;
        variable = outcome.Name;
        isEvent = protocol.Task is SurvivalTask;
        form = new RedcapForm<TableRow>(table.Columns, column, table.Rows, table.Cell);
        isolatedForm = new RedcapForm<TableRow>(table.UniqueColumns, column, rows: null, table.Cell);
        excludesEmptyForms = outcome.Missing.Concat(map.MissingIn.GetValueOrDefault(variable, [])).Contains(RedcapNames.EmptyForm);
        isConfirmed = map.Confirmed.Contains(variable);

        // A criterion that names a code says that it is meant as a class.
        var meant = (protocol.Include ?? []).Where(c => c.Variable == variable).SelectMany(c => c.Codes ?? []);
        var open = OpenOutcomes.FindWithMarks(table.DistinctCells(column), isEvent);
        openCells = [.. open.Except(meant, StringComparer.OrdinalIgnoreCase)];
    }

    /// <summary>Looks at a patient with an outcome, and gets whether it counts.</summary>
    public bool Accepts(string patient, bool isNegative)
    {
        var rows = joined.RowsOf(table, patient);
        if (joined.IsolatesPatients && excludesEmptyForms && form.IsUnanswered(rows) != isolatedForm.IsUnanswered(rows))
            guessedForms++;
        if (form.IsUnanswered(rows))
        {
            if (!excludesEmptyForms)
                found.Add(RedcapNames.EmptyForm);
            return !excludesEmptyForms;
        }

        var stated = rows.Select(row => table.Cell(row, column)).Where(cell => cell.Length > 0).ToList();
        if (isNegative && stated.Count > 0 && stated.TrueForAll(openCells.Contains))
            found.Add(stated[0]);
        else if (form.IsIncomplete(rows))
            incompleteForms++;
        return true;
    }

    /// <summary>Reports the forms that count as answered or empty only because of how other patients' forms are marked.</summary>
    public void ReportGuesses(CohortProblems problems)
    {
        if (guessedForms == 0)
            return;
        problems.Add(ErrorCodes.MapInvalid,
            $"For {Readable.Counted(guessedForms, "patient")}, the form of '{column}' may be empty or say no. {IsolationChecks.Reason}",
            $"Mark the answered forms as complete. Or delete the empty ones, and remove '{RedcapNames.EmptyForm}' from the map.");
    }

    /// <summary>Gets the mark of an empty form, if a patient's outcome is only that; else null.</summary>
    public string? FindEmptyForm(string patient) => form.IsUnanswered(joined.RowsOf(table, patient)) ? RedcapNames.EmptyForm : null;

    /// <summary>Warns of the outcomes so far that come from unfinished forms; null for none.</summary>
    public string? WarnOfForms() => incompleteForms == 0 || isConfirmed ? null : form.DescribeIncomplete(incompleteForms);

    /// <summary>Gets the doubt about the patients so far whose outcome seems unknown; null for none.</summary>
    public DataDoubt? FindDoubt()
    {
        if (found.Count == 0)
            return null;

        var codes = found.Distinct().Order(StringComparer.Ordinal).ToList();
        var words = $"The study counts {Readable.Counted(found.Count, "patient")} as {(isEvent ? "censored" : "negative")} "
            + $"whose outcome seems unknown ({string.Join(", ", codes)}). They may have to be excluded.";
        return DataDoubt.OfUnknownCells(variable, words, codes);
    }
}
