namespace Lamella.Protocols;

/// <summary>Reads outcomes that belong to no class as missing, so that their patients are excluded and do not count as negative.</summary>
internal static class MissingOutcomes
{
    /// <param name="ids">Each table's column with the patient's id.</param>
    public static List<DraftTable> Clear(List<DraftTable> tables, List<string> ids, DraftOptions options)
    {
        var common = new CommonColumns(tables);
        var events = common.Named(options.Outcome.Length > 0 ? "" : options.Event)
            ?? SurvivalColumns.FindEvents(tables[0] with { Columns = common.All }, options);
        var outcome = events ?? common.Named(options.Outcome) ?? DraftGuess.Outcomes(common.All).FirstOrDefault();
        if (outcome is null)
            return tables;

        var open = Find(outcome, isEvent: events is not null, options);
        var missing = open.Union([RedcapNames.EmptyForm]).ToDictionary(cell => cell, _ => "");
        var cleared = new List<DraftTable>();
        foreach (var (table, id) in tables.Zip(ids))
        {
            var patients = VisitRows.ListPatients(table, id, options.Site);
            var own = CommonColumns.Named(table, outcome.Name)!;
            var marked = MarkEmptyForms(table, own, patients);
            var known = TableCleaner.Replace(table, marked, missing) with { Written = marked.Cells };
            cleared.Add(table with { Columns = table.Columns.Replace(own, known) });
        }

        return cleared;
    }

    /// <summary>Finds the cells that leave the outcome open. A code that the author names in an option is never one.</summary>
    /// <param name="outcome">The column with the cells of all hospitals.</param>
    private static List<string> Find(DraftColumn outcome, bool isEvent, DraftOptions options)
    {
        var included = options.Include.Select(text => DraftCriteria.Split(text, [outcome]))
            .Where(criterion => criterion.Column.Equals(outcome.Name, StringComparison.OrdinalIgnoreCase))
            .Select(criterion => criterion.Values);
        var named = included.Concat(options.Positive).Concat(options.EventValues).SelectMany(text => text.Split(',').Append(text));

        var cells = outcome.Cells.Except(["", .. DraftGuess.Missing(outcome)]).ToList();
        var namedKeys = named.Select(CodeNormaliser.KeyOf).ToHashSet();
        var open = OpenOutcomes.Find(cells, isEvent);
        if (!isEvent)
            open.AddRange(FindBesideZeroAndOne([.. cells.Except(open)], options));
        open.RemoveAll(cell => namedKeys.Contains(CodeNormaliser.KeyOf(cell)));

        // Of two codes, each is a class, whatever it is called.
        var classes = cells.Except(open).DistinctBy(CodeNormaliser.KeyOf).Count();
        return classes >= 2 ? open : [];
    }

    /// <summary>Marks the checkboxes that nobody has answered.</summary>
    private static DraftColumn MarkEmptyForms(DraftTable table, DraftColumn outcome, List<int[]> patients)
    {
        var columns = table.Columns.DistinctBy(column => column.Name).ToDictionary(column => column.Name, column => column.Cells);
        var form = new RedcapForm<int>([.. table.Columns.Select(column => column.Name)], outcome.Name, patients.SelectMany(rows => rows),
            (row, name) => columns[name][row]);
        var unanswered = patients.FindAll(form.IsUnanswered);
        if (unanswered.Count == 0)
            return outcome;

        var cleared = unanswered.SelectMany(rows => rows).ToHashSet();
        var marked = outcome.Cells.Select((cell, row) => cleared.Contains(row) ? RedcapNames.EmptyForm : cell);
        return outcome with { Cells = [.. marked] };
    }

    /// <summary>Where the only numbers are 0 and 1, these are the classes. A word that means neither is in none of them.</summary>
    private static IEnumerable<string> FindBesideZeroAndOne(List<string> cells, DraftOptions options)
    {
        // Without --positive, -1, 0 and 1 may be three classes.
        var others = cells.FindAll(cell => !cell.Any(char.IsDigit) || (options.Positive.Count > 0 && CodeNormaliser.Of(cell) == "-1"));
        var numbers = cells.Except(others).Select(CodeNormaliser.Of).ToHashSet();
        return numbers.SetEquals(["0", "1"]) ? others.Where(cell => !DraftGuess.IsNamedLikeClass(cell, cells)) : [];
    }
}
