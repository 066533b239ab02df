namespace Lamella.Pathology;

/// <summary>Reads patients' outcomes for the study's task.</summary>
internal sealed class OutcomeReader
{
    private const int MaxShownLines = 5;

    private readonly TaskSpec task;
    private readonly List<VariableReader> columns;
    private readonly List<(VariableColumn Column, int Line, double Time)> negativeTimes = [];
    private readonly UnsureOutcomes? unsure;
    private int wrongEvents;
    private int undatedEvents;

    /// <summary>Finds the outcome's columns.</summary>
    public OutcomeReader(StudyProtocol protocol, SiteMap map, JoinedTables joined)
    {
        task = protocol.Task;
        columns = [.. task.OutcomeVariables.Select(name => new VariableReader(protocol, map, joined, name))];
        if (task is not (BinaryTask or SurvivalTask))
            return;
        var outcome = columns[^1].Variable;
        var name = VariableReader.SourceOf(map, outcome.Name).To[0];
        if (!joined.Has(name) || joined.Require(name, "the outcome") is not { } own)
            return;
        var column = own.HasAny(name) ? name : own.Columns.First(other => other.Equals(name, StringComparison.OrdinalIgnoreCase));
        unsure = new UnsureOutcomes(protocol, map, joined, outcome, own, column);
    }

    /// <summary>Reads value and time; null if the outcome is missing or not a class of the task.</summary>
    public (float Value, float Time)? Read(string patient)
    {
        if (ReadCells(patient) is not { } outcome)
            return null;
        return unsure is null || unsure.Accepts(patient, isNegative: outcome.Value == 0) ? outcome : null;
    }

    /// <summary>Reads as much of an outcome as is there: an event without its time, or a time without its event. NaN is missing.</summary>
    public (double Value, double Time) ReadParts(string patient)
    {
        if (task is not SurvivalTask)
            return (Read(patient)?.Value ?? double.NaN, Time: 0);

        var seen = columns[1].Read(patient);
        return (double.IsNaN(seen) ? seen : EventOf(seen), columns[0].Read(patient));
    }

    /// <summary>Gets the cell of a patient's class or event as the table has it; empty for none.</summary>
    public string ReadCell(string patient) => unsure?.FindEmptyForm(patient) ?? columns[^1].ReadCell(patient);

    /// <inheritdoc cref="UnsureOutcomes.FindDoubt"/>
    public DataDoubt? FindDoubt() => unsure?.FindDoubt();

    /// <summary>Lists what is uncertain about the outcomes that were read, although the table has nothing better.</summary>
    /// <returns>Each warning with counts, and without them for a report.</returns>
    public IEnumerable<(string Words, string ForReport)> ListWarnings()
    {
        if (unsure?.WarnOfForms() is { } forms)
            yield return (forms, "Some outcomes come from forms that are marked as incomplete.");
        if (undatedEvents > 0)
        {
            var words = $"{columns[0].Fallback!.Place} gives the time of the event for {Readable.Counted(undatedEvents, "patient")}, "
                + "whose event has no time of its own. These times may be too short.";
            yield return (words, "Some events have only the time of the last contact, which may be too short.");
        }
    }

    /// <inheritdoc cref="VariableReader.HasUnlistedCode"/>
    public bool HasUnlistedCode(string patient) => columns.Exists(column => column.HasUnlistedCode(patient));

    private (float Value, float Time)? ReadCells(string patient)
    {
        var first = columns[0].Read(patient, out var source);
        if (task is SurvivalTask)
            return Survival(patient, source, first, columns[1].Read(patient));
        if (double.IsNaN(first))
            return null;
        return task switch
        {
            BinaryTask t => (t.IsPositive(CodeOf(first)) ? 1 : 0, 0),
            MulticlassTask t => t.Classes.IndexOf(CodeOf(first)) is var index and >= 0 ? (index, 0) : null,
            _ => ((float)first, 0),
        };
    }

    /// <summary>Reports invalid values, and notes what was decided.</summary>
    public void Report(CohortProblems problems, List<string> notes)
    {
        columns.ForEach(column => column.Report(problems, notes));
        unsure?.ReportGuesses(problems);
        if (wrongEvents > 0)
            problems.Add(ErrorCodes.CodeUnknown, $"Variable '{columns[1].Variable.Name}' is not 0 or 1 "
                + $"for {Readable.Counted(wrongEvents, "patient")}.",
                $"In the site's map, translate events to 1 and censored patients to 0, for example: "
                + $"codes: {{{columns[1].Variable.Name}: {{2: 1, 1: 0}}}}");
        foreach (var lines in negativeTimes.GroupBy(t => t.Column))
            problems.Add(ErrorCodes.CodeUnknown, $"{lines.Key.Place} is negative for {Readable.Counted(lines.Count(), "patient")}; first "
                + $"in line{(lines.Count() > 1 ? "s" : "")} {string.Join(", ", lines.Select(t => t.Line).Order().Take(MaxShownLines))}.",
                "Times must be 0 or more. Correct them, or leave these patients out in the site's map: "
                    + $"missingIn: {{{DataDoubt.Quote(columns[0].Variable.Name)}: "
                    + $"[{string.Join(", ", lines.Select(t => t.Time).Distinct())}]}}");
    }

    private string CodeOf(double index) => columns[0].Variable.Codes[(int)index];

    private double EventOf(double seen)
    {
        if (columns[1].Variable is not { Type: VariableType.Code } code)
            return seen;
        return code.Codes[(int)seen] == "1" ? 1 : 0;
    }

    private (float Value, float Time)? Survival(string patient, VariableColumn source, double time, double seen)
    {
        if (double.IsNaN(time) || double.IsNaN(seen))
            return null;
        var value = EventOf(seen);
        wrongEvents += value is 0 or 1 ? 0 : 1;
        undatedEvents += value == 1 && source == columns[0].Fallback ? 1 : 0;
        if (time < 0)
            negativeTimes.Add((source, source.LineOf(patient), time));
        return ((float)value, (float)time);
    }
}
