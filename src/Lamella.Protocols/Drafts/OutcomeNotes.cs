namespace Lamella.Protocols;

/// <summary>Tells the author of a draft how to change its outcome. The inventory shows how that is read.</summary>
internal static class OutcomeNotes
{
    public static IEnumerable<string> Of(DraftPlan plan)
    {
        if (plan.Outcome is not { } outcome)
            yield break;

        var excluded = plan.Tables
            .SelectMany(table => table.Decisions.Missing.GetValueOrDefault(CommonColumns.OwnName(table, outcome), []));
        var isGuessed = excluded.Any(code => code != RedcapNames.EmptyForm && !MissingValue.IsUsualMark(code, []));
        var isChoice = plan.Task.Negatives.Length > 1 || isGuessed;
        if (isChoice && plan.Task.Codes.Length > 0 && !plan.Criteria.Reads(outcome))
        {
            // The table has no cell for the code into which rare ones are merged.
            var codes = plan.Task.Codes.Where(code => outcome.Codes is null || code != SelectedCodes.Other);
            yield return "  To choose the codes that count, add this with your own list: "
                + $"--include {YamlText.Of(outcome.Name)}={string.Join(',', codes.Select(YamlText.Of))} --force";
        }

        if (plan.UnusedTime is { } time)
            yield return $"  The outcome ignores the time {YamlText.Of(time.Name)}. For survival, leave out --outcome, and add --force.";
    }
}
