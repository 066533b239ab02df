namespace Lamella.Federation;

/// <summary>
/// The form that holds an outcome in an export of REDCap, where each form's columns end with its status. A checkbox of a form that nobody
/// filled in is exported as 0, exactly like the answer "no".
/// </summary>
/// <typeparam name="TRow">A row of the table.</typeparam>
internal sealed class RedcapForm<TRow>
{
    private readonly Func<TRow, string, string> cellOf;
    private readonly string outcome;
    private readonly List<string> fields;

    /// <summary>The checkboxes of the outcome's question; none if the outcome is another kind of field.</summary>
    private readonly List<string> choices;

    private readonly bool keepsStatus;
    private readonly bool showsEmptiness;

    /// <param name="outcome">One of the columns.</param>
    /// <param name="rows">The rows that show whether the project marks its forms as complete; null to take that for granted.</param>
    public RedcapForm(IReadOnlyList<string> columns, string outcome, IEnumerable<TRow>? rows, Func<TRow, string, string> cellOf)
    {
        this.cellOf = cellOf;
        this.outcome = outcome;
        var before = columns.TakeWhile(name => name != outcome).ToList();
        var after = columns.Skip(before.Count).ToList();
        Status = columns.Any(RedcapNames.IsOfExport) ? after.Skip(1).FirstOrDefault(RedcapNames.IsStatus) : null;
        var start = before.FindLastIndex(RedcapNames.IsStatus) + 1;
        fields = [.. before[start..], .. after.TakeWhile(name => name != Status)];
        choices = RedcapNames.QuestionOf(outcome) is { } question ? fields.FindAll(name => RedcapNames.QuestionOf(name) == question) : [];

        // Some projects never mark a form as complete. There, a form is empty if it lacks what answered ones have, such as a date.
        var answered = rows?.Where(HasTick).ToList() ?? [];
        keepsStatus = rows is null || 2 * answered.Count(IsIncomplete) < answered.Count;
        showsEmptiness = 2 * answered.Count(HasOtherEntry) > answered.Count;
    }

    /// <summary>Gets the column with the form's status; null if the table has none.</summary>
    public string? Status { get; }

    /// <summary>Gets whether a patient's outcome is only a checkbox that nobody has answered.</summary>
    public bool IsUnanswered(IEnumerable<TRow> patient) => choices.Count > 0 && HoldsForOutcome(patient, IsUnanswered);

    /// <summary>Gets whether a patient's outcome comes only from forms that are marked as incomplete.</summary>
    public bool IsIncomplete(IEnumerable<TRow> patient) => HoldsForOutcome(patient, IsIncomplete);

    public string DescribeIncomplete(int patients) =>
        $"The outcome of {Readable.Counted(patients, "patient")} comes from a form that '{Status}' marks as incomplete, and is "
        + "used as it stands. Finish these forms, or select the complete ones under 'where' in the site's map.";

    private bool HoldsForOutcome(IEnumerable<TRow> patient, Predicate<TRow> holds)
    {
        var stated = patient.Where(row => cellOf(row, outcome).Length > 0).ToList();
        return stated.Count > 0 && stated.TrueForAll(holds);
    }

    private bool IsUnanswered(TRow row)
    {
        if (IsFilled(row, outcome))
            return false;
        if (choices.Exists(name => RedcapNames.IsMissingChoice(name) && IsFilled(row, name)))
            return true;
        if (HasTick(row) || !IsIncomplete(row))
            return false;
        return keepsStatus || (showsEmptiness && !HasOtherEntry(row));
    }

    private bool IsIncomplete(TRow row) =>
        Status is not null && CodeNormaliser.KeyOf(cellOf(row, Status)) is "" or "na" or "0" or "incomplete";

    private bool HasTick(TRow row) => choices.Exists(name => IsFilled(row, name));

    private bool HasOtherEntry(TRow row) => fields.Except(choices).Any(name => IsFilled(row, name));

    private bool IsFilled(TRow row, string column)
    {
        var cell = CodeNormaliser.KeyOf(cellOf(row, column));
        var isUnticked = RedcapNames.QuestionOf(column) is not null && cell is "0" or "unchecked" or "false";
        return !isUnticked && cell is not ("" or "na");
    }
}
