namespace Lamella.Protocols;

/// <summary>Tells the author of a draft which columns and rows it does not use, and which it doubts.</summary>
internal static class ColumnNotes
{
    public static IEnumerable<string> Of(DraftPlan plan)
    {
        yield return $"Outcome: {string.Join(", ", plan.Variables.Where(plan.IsOutcome).Select(c => YamlText.Of(c.Name)))}";
        foreach (var note in OutcomeNotes.Of(plan))
            yield return note;
        IEnumerable<(string Name, string Reason)> With(params ColumnRole[] roles) =>
            plan.Uses.Where(u => roles.Contains(u.Value.Role) && u.Value.Reason.Length > 0).Select(u => (u.Key.Name, u.Value.Reason));
        (string, IEnumerable<(string Name, string Reason)>)[] headings =
        [
            ("Not used to predict (knownAt: later):", With(ColumnRole.Later)),
            ("Left out:",
            [
                .. With(ColumnRole.LeftOut, ColumnRole.Text, ColumnRole.Remarks, ColumnRole.Criterion),
                .. plan.Identifiers.Select(c => (c.Name, "it may identify patients, or only counts rows")),
                .. plan.OfBags.Select(c => (c.Name, "it describes the bags")),
                .. plan.Empty.Select(c => (c.Name, "no cell has a value")),
                .. plan.Partial.Select(c => (c.Name, "not every table has it")),
            ]),
            ("Predictors to confirm:", With(ColumnRole.Predictor)),
            ($"Patients without a value get the code {Variable.NotKnown}:", plan.Variables.Where(plan.Codes.HasNotKnown)
                .Select(c => (c.Name, "too many lack it to fill it in"))),
        ];
        foreach (var (heading, columns) in headings.Where(h => h.Item2.Any()))
        {
            yield return heading;
            foreach (var names in columns.GroupBy(c => c.Reason, c => YamlText.Of(c.Name)))
                yield return $"  {string.Join(", ", names)}: {names.Key}";
        }

        foreach (var note in DoubtfulUnits.ListNotes(plan))
            yield return note;
        foreach (var note in plan.Split is null ? [] : SplitMarks.Describe(plan.Split))
            yield return note;
        if (plan.Site?.Cells.Count(cell => !plan.Sites.Any(s => s.Cell == cell)) is > 0 and var rows)
            yield return $"The study leaves out {Readable.Counted(rows, "row")} without a hospital in column "
                + $"{YamlText.Of(plan.Site.Name)}.";
        if (plan.Variables.Where(c => c.Unit.Length > 0 && plan.Uses[c].Role != ColumnRole.Text)
            .Select(c => $"{YamlText.Of(c.Name)} in {c.Unit}").ToList() is [_, ..] units)
            yield return $"Cells with a unit are read as numbers: {string.Join(", ", units)}";
        if (plan.Event is { } seen && SurvivalColumns.HasOtherValues(seen))
            yield return $"Column {YamlText.Of(seen.Name)} has other values than 0 and 1. Translate them in each hospital's map, or name "
                + $"those that mean the event: --event {YamlText.Of(seen.Name)}=VALUE --force";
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
        if (decided.ImpossibleTimes.Count > 0)
            yield return $"The study leaves out {Readable.Counted(decided.ImpossibleTimes.Count, "row")} of {table.File} with an "
                + "impossible "
                + $"{YamlText.Of(plan.Time?.Name ?? "time")}: {List(decided.ImpossibleTimes.Distinct())}.";
        if (decided.Nameless > 0)
            yield return $"The study leaves out {Readable.Counted(decided.Nameless, "row")} of {table.File} without a patient's id.";
        if (lines.Count > 0)
            yield return $"Read in {table.File} (the maps can change this):";
        foreach (var line in lines)
            yield return "  " + line;
    }
}
