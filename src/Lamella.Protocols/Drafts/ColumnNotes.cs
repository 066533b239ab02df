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
    }
}
