namespace Lamella.Protocols;

/// <summary>Decides what <c>--outcome</c> means beside <c>--time</c>: a time asks for survival, so the outcome is its event.</summary>
internal static class OutcomeBesideTime
{
    /// <summary>Gets whether an outcome stands for the event of a survival study.</summary>
    /// <param name="eventColumn">The column that is named as the event or as censoring; empty for none.</param>
    public static bool IsEvent(string outcome, string time, string eventColumn) =>
        outcome.Length > 0 && time.Length > 0 && eventColumn.Length == 0 && outcome != time;

    /// <summary>Gets the options of the survival study; the same options if they name no outcome beside a time.</summary>
    /// <exception cref="LamellaException">The options also ask for a number.</exception>
    public static DraftOptions Apply(DraftOptions options, DraftTable table)
    {
        if (options.Outcome.Length == 0 || options.Time.Length == 0)
            return options;
        if (options.Outcome == options.Time || options.Outcome == options.Event)
            return options with { Outcome = "" };
        if (!IsEvent(options.Outcome, options.Time, options.Event))
            return options;
        if (options.IsOutcomeNumber)
            throw NoEvent(options.Outcome, "--as-number reads it as a number");

        var (column, named) = ColumnOption.Parse(options.Outcome, table.AllColumns);
        var lists = named is null ? options.Positive : [named, .. options.Positive];
        var values = lists.SelectMany(list => list.Split(',', StringSplitOptions.TrimEntries));
        return options with { Outcome = "", Event = column, EventValues = [.. values], Positive = [] };
    }

    /// <summary>Checks that the outcome can be an event, and says how it is read; nothing if no outcome became the event.</summary>
    /// <param name="written">The options as the author wrote them.</param>
    /// <exception cref="LamellaException">The outcome has values that mean neither an event nor censoring.</exception>
    public static ImmutableArray<string> Confirm(DraftOptions written, DraftPlan plan)
    {
        if (!IsEvent(written.Outcome, written.Time, written.Event))
            return [];

        var events = plan.Event!;
        if (DraftGuess.Spellings(events).Keys.Any(key => key is not ("0" or "1")))
            throw NoEvent(events.Name, "it is unclear which of its values mean the event");

        var name = YamlText.Of(events.Name);
        return [$"Beside --time, {name} is read as the event of a survival study. To predict {name} itself, leave out --time."];
    }

    private static LamellaException NoEvent(string column, string reason) => new(ErrorCodes.UsageWrong,
        $"Beside --time, column '{column}' must be the event of a survival study, but {reason}.",
        $"For survival, replace --outcome by: --event {YamlText.Of(column)}=VALUE\nTo predict the column itself, leave out --time.");
}
