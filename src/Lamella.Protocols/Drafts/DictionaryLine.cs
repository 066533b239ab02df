namespace Lamella.Protocols;

/// <summary>Writes a column as a line of a drafted dictionary.</summary>
internal static class DictionaryLine
{
    public static string Of(DraftColumn column, DraftPlan plan)
    {
        var use = plan.Uses[column];
        var (type, codes) = column == plan.Time || column == plan.Event ? ("number", []) : DraftGuess.TypeOf(column);
        var missing = DraftGuess.Missing(column);
        List<string> keys = [$"name: {YamlText.Of(column.Name)}", $"type: {type}"], remarks = [];
        if (use.Reason.Length > 0)
            remarks.Add((use.IsDoubtful ? "CHECK: " : use.Role == ColumnRole.LeftOut ? "left out: " : "") + use.Reason);
        if (column.Cells.Count(c => c.Length == 0 || missing.Contains(c)) is > 0 and var gaps)
            remarks.Add($"{gaps} missing");
        if (column == plan.Time && plan.Tables[0].Decisions.Times.GetValueOrDefault(column.Name) is { From.Length: > 0 })
            keys.Add("unit: days");
        if (type == "code")
            keys.Add($"codes: {YamlText.ListOf(codes)}");

        // Other numbers than predictors get a scale too, so that one edit makes them predictors; that of an outcome scales noise.
        if (type == "number" && column != plan.Event)
        {
            var (typical, spread, isKnown) = DraftScale.Of(column);
            keys.Add($"typical: {typical}, spread: {spread}");
            if (!isKnown)
                remarks.Add("scale from the table");
        }

        if (missing.Length > 0)
            keys.Add($"missing: {YamlText.ListOf(missing)}");
        keys.Add($"knownAt: {(use.Role is ColumnRole.Outcome or ColumnRole.Later ? "later" : "diagnosis")}");
        return $"  {(use.Role == ColumnRole.LeftOut ? "# " : "")}- {{{string.Join(", ", keys)}}}"
            + (remarks.Count == 0 ? "" : $"   # {string.Join("; ", remarks)}");
    }
}
