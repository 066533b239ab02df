namespace Lamella.Protocols;

/// <summary>The columns that carry what a study predicts: either an outcome, or a time and an event.</summary>
internal sealed record OutcomeColumns(DraftColumn? Outcome, DraftColumn? Time, DraftColumn? Event)
{
    /// <summary>Gets further columns that are named like an outcome, if the outcome was guessed.</summary>
    public IReadOnlyList<DraftColumn> Others { get; private init; } = [];

    /// <summary>Takes the columns that the author has named, and guesses the rest; null if none looks like the outcome.</summary>
    /// <exception cref="LamellaException">A named column is missing or unfit, or the event's meaning is open.</exception>
    public static OutcomeColumns? Find(CommonColumns common, List<DraftColumn> candidates, DraftOptions options)
    {
        var found = new OutcomeColumns(
            Time: common.Named(options.Time), Event: common.Named(options.Event), Outcome: common.Named(options.Outcome));
        if (found is { Outcome: null, Time: null, Event: null })
            found = Guess(candidates);

        if (found.Outcome is not null)
        {
            RequireNumberOrCodes(found.Outcome);
            return found with { Time = null, Event = null };
        }

        if (found is { Time: null, Event: { } named } && options.Event.Length > 0)
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"No column looks like the time that belongs to '{named.Name}'.",
                $"Add: --time COLUMN. The columns are: {string.Join(", ", candidates.Select(column => column.Name))}.");
        }

        if (found.Time is null)
            return null;
        if (!DraftGuess.ValuesOf(found.Time, []).Any(double.IsFinite))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Column '{found.Time.Name}' has no time.", "Name another one with --time.");

        var eventColumn = found.Event ?? DraftGuess.Survival(candidates).Event;
        if (eventColumn is not null)
            return found with { Event = eventColumn };
        if (DraftGuess.Censoring(candidates) is { } censoring)
            throw SurvivalColumns.Undecided(censoring, "is named like censoring");
        return null;
    }

    /// <summary>A time with an event goes before any other outcome.</summary>
    private static OutcomeColumns Guess(List<DraftColumn> candidates)
    {
        var (time, eventColumn) = DraftGuess.Survival(candidates);
        var outcomes = DraftGuess.Outcomes(candidates).ToList();
        var isSurvival = time is not null && eventColumn is not null;
        var outcome = isSurvival ? null : outcomes.FirstOrDefault();
        return new OutcomeColumns(outcome, time, eventColumn) { Others = outcomes.FindAll(column => column != outcome) };
    }

    private static void RequireNumberOrCodes(DraftColumn outcome)
    {
        if (outcome.Cells.All(cell => cell.Length == 0))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Column '{outcome.Name}' is empty in all rows that the study would use.",
                "Write the outcome in each row of a patient, or choose another --outcome.");
        var isText = DraftGuess.TypeOf(outcome).Type == "text";
        if (isText && outcome.Cells.Where(cell => cell.Length > 0).CountBy(cell => cell).ToList() is [{ Value: > 1 } only])
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"Column '{outcome.Name}' has the same value, '{only.Key}', in all rows that the study would use, so there is nothing to "
                + "predict.", "Add patients with the other outcome, or choose another --outcome.");
        if (isText)
            throw new LamellaException(ErrorCodes.UsageWrong, $"Column '{outcome.Name}' is neither a number nor a short list of codes, so "
                + "it cannot be an outcome.", "Choose another --outcome, or recode the column.");
    }
}
