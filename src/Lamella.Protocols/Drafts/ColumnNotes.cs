namespace Lamella.Protocols;

/// <summary>Tells the author of a draft which columns and rows it does not use, and which it doubts.</summary>
internal static class ColumnNotes
{
    public static IEnumerable<string> Of(DraftPlan plan)
    {
        yield return $"Outcome: {string.Join(", ", plan.Variables.Where(plan.IsOutcome).Select(c => YamlText.Of(c.Name)))}";
        (ColumnRole, string)[] headings =
        [
            (ColumnRole.Later, "Not used to predict (knownAt: later):"), (ColumnRole.LeftOut, "Left out:"),
            (ColumnRole.Predictor, "Predictors to confirm:"),
        ];
        foreach (var (role, heading) in headings)
        {
            var reasons = plan.Uses.Where(u => u.Value.Role == role && u.Value.Reason.Length > 0)
                .GroupBy(u => u.Value.Reason, u => YamlText.Of(u.Key.Name)).ToList();
            if (reasons.Count > 0)
                yield return heading;
            foreach (var names in reasons)
                yield return $"  {string.Join(", ", names)}: {names.Key}";
        }

        if (plan.Site?.Cells.Count(cell => !plan.Sites.Any(s => s.Cell == cell)) is > 0 and var rows)
            yield return $"The study leaves out {Readable.Counted(rows, "row")} without a hospital in column "
                + $"{YamlText.Of(plan.Site.Name)}.";
        if (plan.Empty.Count > 0)
            yield return $"Left out, because no cell has a value: {string.Join(", ", plan.Empty.Select(c => YamlText.Of(c.Name)))}."
                + (plan.Tables.Any(t => t.Sheet.Length > 0) ? " If these are formulas, open the workbook in Excel and save it." : "");
        if (plan.Event is not null && DraftGuess.Censoring([plan.Event]) is not null
            && plan.Tables.Any(t => !t.Decisions.Codes.ContainsKey(CommonColumns.OwnName(t, plan.Event))))
            yield return $"Column {YamlText.Of(plan.Event.Name)} is named like censoring, but 1 is read as the event. If 1 means censored, "
                + $"draft again with --force, and in place of --event: --censored {YamlText.Of(plan.Event.Name)}";
        var merged = plan.Variables.Where(c => DraftGuess.TypeOf(c) is ("code", var codes)
            && c.Cells.Except([.. DraftGuess.Missing(c), ""]).Select(CodeNormaliser.Of).Distinct().Count() > codes.Length).ToList();
        if (merged.Count > 0)
            yield return $"Spellings that differ in letter case or spaces are one code: {string.Join(", ", merged.Select(c => c.Name))}";
    }

    /// <summary>Says what was decided about a table's cells.</summary>
    public static IEnumerable<string> OfCells(DraftTable table, DraftPlan plan)
    {
        const int MaxShown = 5, MaxLength = 40;
        static string List(IEnumerable<string> texts) =>
            string.Join(", ", texts.Take(MaxShown)) + (texts.Count() > MaxShown ? ", ..." : "");
        static string Shown(string cell) => YamlText.Of(cell.Length > MaxLength ? cell[..MaxLength] + "..." : cell);
        var decided = table.Decisions;
        List<string> lines =
        [
            .. DraftMap.Of(decided.Marks, table, plan).Where(m => !CellDecisions.IsPlain(m.Decision)).Take(MaxShown)
                .Select(m => $"{m.Variable}: {m.Decision.Cell} as {NumberCell.Parse(m.Decision.Cell, m.Decision.Mark)}"),
            .. DraftMap.Of(decided.Codes, table, plan)
                .Select(c => $"{c.Variable}: {List(c.Decision.Select(code => $"{Shown(code.Key)} as {code.Value}"))}"),
            .. DraftMap.Of(decided.Missing, table, plan).Select(m => $"{m.Variable}: {List(m.Decision.Select(Shown))} as missing"),
            .. DraftMap.Of(decided.Times, table, plan).Select(t => $"{t.Variable}: "
                + $"{(t.Decision.From.Length > 0 ? $"days from {t.Decision.From} to " : "")}{string.Join(", else ", t.Decision.To)}"),
        ];
        if (decided.Nameless > 0)
            yield return $"The study leaves out {Readable.Counted(decided.Nameless, "row")} of {table.File} without a patient's id.";
        if (plan.Event is not null && CountUndatedEvents(table, plan, plan.Event) is > 0 and var undated)
            yield return $"In {table.File}, {decided.Times.Values.First().To[^1]} gives the time of the event for "
                + $"{Readable.Counted(undated, "patient")}, whose event has no time of its own. These times may be too short.";
        if (lines.Count > 0)
            yield return $"Read in {table.File} (the maps can change this):";
        foreach (var line in lines)
            yield return "  " + line;
    }

    private static int CountUndatedEvents(DraftTable table, DraftPlan plan, DraftColumn events)
    {
        var (own, ids) = (CommonColumns.Named(table, events.Name)!.Cells, plan.PatientOf(table).Cells);
        return table.Decisions.FallbackRows.Where(row => own[row] == "1").DistinctBy(row => ids[row]).Count();
    }
}
