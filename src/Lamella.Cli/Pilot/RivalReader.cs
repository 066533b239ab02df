namespace Lamella.Cli;

/// <summary>Reads the column of a pilot's table with which its model is compared, such as a pathologist's score.</summary>
internal sealed class RivalReader(StudyDraftRequest request, TaskSpec task)
{
    private const string Remove = $"To compare with no column, add: --rival {PilotInterview.None}";

    /// <summary>Reads each patient's value. One with several rows gets their mean; of several classes, the rows must agree.</summary>
    /// <exception cref="LamellaException">The column is missing, or its cells have no order.</exception>
    public RivalColumn Read(RivalChoice choice)
    {
        var sheets = new PatientSheets(request);
        var tables = sheets.Table.Joined.Prepend(new JoinedTable(sheets.Table, request.Patients[0]));
        var owner = tables.FirstOrDefault(one => CommonColumns.Find(one.Table, choice.Column) is not null)
            ?? throw new LamellaException(ErrorCodes.ColumnUnknown, $"The table has no column '{choice.Column}' to compare the model with.",
                $"Choose from: {string.Join(", ", sheets.Columns.Select(column => column.Name))}. {Remove}");
        var column = CommonColumns.Find(owner.Table, choice.Column)!;
        if (task.OutcomeVariables.Contains(column.Name, StringComparer.OrdinalIgnoreCase))
            throw Refuse(column, "is the outcome itself", "Name a score or a prediction.");

        var known = ReadCells(owner.Table, column);
        var byPatient = CommonColumns.Find(owner.Table, owner.Patient)!.Cells.Zip(column.Cells)
            .Where(row => known.ContainsKey(row.Second))
            .GroupBy(row => row.First, row => known[row.Second])
            .Where(own => task is not MulticlassTask || own.Distinct().Count() == 1);
        return new RivalColumn(column.Name, choice.IsLater, byPatient.ToImmutableSortedDictionary(own => own.Key, own => own.Average()));
    }

    private static LamellaException Refuse(DraftColumn column, string fault, string remedy) =>
        new(ErrorCodes.UsageWrong, $"The rival column '{column.Name}' {fault}.", $"{remedy} {Remove}");

    /// <returns>The value of each cell that is not missing.</returns>
    private Dictionary<string, double> ReadCells(DraftTable table, DraftColumn column)
    {
        var cells = column.Cells.Where(cell => cell.Length > 0).Except(DraftGuess.Missing(column)).Order(StringComparer.Ordinal).ToList();
        if (cells.Count < 2)
            throw Refuse(column, "has fewer than two values", "Name another column.");

        if (task is MulticlassTask several)
            return cells.ToDictionary(cell => cell, cell => (double)FindClass(several, column, cell));

        if (NumberCell.FindFractions(cells) is [var fraction, ..])
            throw Refuse(column, $"has percentages, and also '{fraction}'", "Write all its cells in one way.");

        var mark = NumberCell.FindMark(cells, table.Columns.Select(other => other.Cells.Distinct().ToList()), assumed: null);
        var numbers = cells.ToDictionary(cell => cell, cell => NumberCell.Parse(cell, mark));
        if (numbers.Values.All(double.IsFinite))
            return numbers;

        // Two codes need no order, because the patients show the direction.
        if (cells.Count == 2)
            return cells.ToDictionary(cell => cell, cell => (double)cells.IndexOf(cell));

        // A cell like 1,026 must not pass for a step of a scale.
        var unreadable = cells.Find(cell => CodeOrder.FindPlace(cell) is null || NumberCell.IsAmbiguous(cell));
        if (unreadable is not null)
        {
            var example = cells.Find(cell => double.IsNaN(numbers[cell]) && CodeOrder.FindPlace(cell) is null) ?? unreadable;
            throw Refuse(column, $"has '{example}', which is no clear number and no step of a scale",
                "Write numbers, or steps such as low and high, and leave unknown cells empty.");
        }

        return cells.ToDictionary(cell => cell, cell => CodeOrder.FindPlace(cell)!.Value);
    }

    private static int FindClass(MulticlassTask task, DraftColumn column, string cell)
    {
        var place = task.Classes.Select(CodeNormaliser.KeyOf).ToList().IndexOf(CodeNormaliser.KeyOf(cell));
        if (place >= 0)
            return place;

        throw Refuse(column, $"has '{cell}', which is no class", $"It must name the predicted class: {string.Join(", ", task.Classes)}.");
    }
}

/// <summary>The column that a study is compared with.</summary>
/// <param name="IsLater">Whether it was named after a result on this outcome had been seen.</param>
internal sealed record RivalChoice(string Column, bool IsLater);
