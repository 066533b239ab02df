namespace Lamella.Protocols;

/// <summary>Tells the author of a draft how it reads the columns, and which rows it does not use.</summary>
internal static class ColumnNotes
{
    private const int MaxShown = 5, MaxLength = 40;

    public static IEnumerable<string> Of(DraftPlan plan)
    {
        yield return $"Outcome: {string.Join(", ", plan.Variables.Where(plan.IsOutcome).Select(c => YamlText.Of(c.Name)))}";
        foreach (var note in OutcomeNotes.Of(plan))
            yield return note;

        var incomplete = plan.Variables.Where(plan.Codes.HasNotKnown).Select(column => YamlText.Of(column.Name)).ToList();
        if (incomplete.Count > 0)
            yield return $"Many patients lack {string.Join(", ", incomplete)}, and get the code {Variable.NotKnown}.";
        foreach (var note in DoubtfulUnits.ListNotes(plan))
            yield return note;
        foreach (var note in plan.Split is null ? [] : SplitMarks.Describe(plan.Split))
            yield return note;
        if (plan.Site?.Cells.Count(cell => !plan.Sites.Any(s => s.Cell == cell)) is > 0 and var rows)
            yield return $"The study leaves out {Readable.Counted(rows, "row")} without a hospital in column "
                + $"{YamlText.Of(plan.Site.Name)}.";
        if (plan.Variables.Where(c => c.Unit.Length > 0)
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
        var decided = table.Decisions;
        List<string> lines =
        [
            .. plan.Variables.SelectMany(column => Describe(decided, CommonColumns.OwnName(table, column))),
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

    /// <summary>Lists the cells of a column that are not read as they are written.</summary>
    public static IEnumerable<string> Describe(CellDecisions decided, string column)
    {
        if (decided.Marks.TryGetValue(column, out var number) && !CellDecisions.IsPlain(number))
            yield return $"{column}: {number.Cell} as {NumberCell.Parse(number.Cell, number.Mark)}";
        if (decided.Codes.TryGetValue(column, out var codes))
            yield return $"{column}: {List(codes.Select(code => $"{Show(code.Key)} as {code.Value}"))}";
        if (decided.Missing.TryGetValue(column, out var missing))
            yield return $"{column}: {List(missing.Select(Show))} as missing";
    }

    private static string List(IEnumerable<string> texts) =>
        string.Join(", ", texts.Take(MaxShown)) + (texts.Count() > MaxShown ? ", ..." : "");

    private static string Show(string cell) => YamlText.Of(cell.Length > MaxLength ? cell[..MaxLength] + "..." : cell);
}
