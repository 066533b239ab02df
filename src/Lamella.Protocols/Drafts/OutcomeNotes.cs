namespace Lamella.Protocols;

/// <summary>Lists the codes of each class of a draft's outcome with their patients, and the codes that are in no class.</summary>
internal static class OutcomeNotes
{
    public static IEnumerable<string> Of(DraftPlan plan)
    {
        var patients = ListPatients(plan);
        var known = patients.FindAll(patient => patient.Class is not null);
        var classes = plan.Task.Spec is RegressionTask ? [] : known.GroupBy(patient => patient.Class, patient => patient.Code);
        foreach (var codes in classes.OrderByDescending(codes => codes.Key, StringComparer.Ordinal))
            yield return $"  {codes.Key}: {CodeCounts.Describe(codes)}";

        var excluded = patients.Where(patient => patient.Class is null).Select(patient => patient.Code).ToList();
        if (excluded.Count > 0)
            yield return $"  No outcome, and so excluded: {CodeCounts.Describe(excluded)}";

        var isGuessed = excluded.Exists(code => code != RedcapNames.EmptyForm && !MissingValue.IsUsualMark(code, []));
        var isChoice = plan.Task.Negatives.Length > 1 || isGuessed;
        if (isChoice && plan.Task.Codes.Length > 0 && !plan.Criteria.Reads(plan.Outcome!))
            yield return "  To choose the codes that count, add this with your own list: "
                + $"--include {YamlText.Of(plan.Outcome!.Name)}={string.Join(',', plan.Task.Codes.Select(YamlText.Of))} --force";
        if (plan.UnusedTime is { } time)
            yield return $"  The outcome ignores the time {YamlText.Of(time.Name)}. For survival, leave out --outcome, and add --force.";
        foreach (var table in plan.Tables.Where(table => table.Decisions.FormWarning is not null))
            yield return $"  {table.File}: {table.Decisions.FormWarning}";
    }

    /// <summary>Lists each included patient's code as the table has it, and its class; null for none.</summary>
    private static List<(string Code, string? Class)> ListPatients(DraftPlan plan)
    {
        var outcome = plan.Outcome ?? plan.Event!;
        var own = plan.Tables.Select(table => CommonColumns.Named(table, outcome.Name)!);
        var written = own.SelectMany(column => column.Written ?? column.Cells).ToList();
        var hospitals = plan.Sites.Select(site => plan.HospitalOf(site.Table, site.Cell)).ToHashSet();
        var missing = plan.Tables.SelectMany(table => table.Decisions.Missing.GetValueOrDefault(CommonColumns.OwnName(table, outcome), []))
            .Concat(DraftGuess.Missing(outcome)).ToHashSet();

        // One visit may say "pending", and the next have the outcome.
        var rows = Enumerable.Range(0, written.Count)
            .Where(row => plan.Rows[row].IsIncluded && hospitals.Contains(plan.Rows[row].Hospital) && written[row].Length > 0)
            .OrderBy(row => missing.Contains(written[row]))
            .DistinctBy(row => plan.Rows[row]);
        return [.. rows.Select(row => (written[row], NameClass(plan.Task, outcome, outcome.Cells[row])))];
    }

    private static string? NameClass(DraftTask task, DraftColumn outcome, string cell)
    {
        if (cell.Length == 0 || DraftGuess.Missing(outcome).Contains(cell))
            return null;
        var key = CodeNormaliser.KeyOf(cell);
        if (task.Spec is SurvivalTask)
            return key switch { "1" => "Event", "0" => "Censored", _ => "Undecided" };
        if (task.Positives.Length == 0)
            return "Classes";
        return task.Positives.Any(code => CodeNormaliser.KeyOf(code) == key) ? "Positive" : "Negative";
    }
}
