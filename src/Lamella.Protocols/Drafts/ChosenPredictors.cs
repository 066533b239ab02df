namespace Lamella.Protocols;

/// <summary>Replaces a draft's guess of the predictors by the author's choice.</summary>
internal static class ChosenPredictors
{
    /// <exception cref="LamellaException">A chosen column cannot predict.</exception>
    public static Dictionary<DraftColumn, ColumnUse> Apply(Dictionary<DraftColumn, ColumnUse> guessed, IEnumerable<DraftColumn?> chosen,
        DraftCriteria criteria)
    {
        var uses = new Dictionary<DraftColumn, ColumnUse>(guessed);
        foreach (var column in guessed.Keys.Where(column => guessed[column].Role == ColumnRole.Predictor))
            uses[column] = new(criteria.Reads(column) ? ColumnRole.Criterion : ColumnRole.LeftOut, "it was not chosen");

        foreach (var column in chosen.OfType<DraftColumn>())
        {
            if (FindObstacle(guessed.GetValueOrDefault(column)) is { } obstacle)
                throw new LamellaException(ErrorCodes.UsageWrong, $"Column '{column.Name}' cannot predict: {obstacle}.", "Leave it out.");
            uses[column] = new(ColumnRole.Predictor);
        }

        return uses;
    }

    private static string? FindObstacle(ColumnUse? use) => use switch
    {
        null => "it is empty, or identifies patients, slides or hospitals",
        { Role: ColumnRole.Outcome } => "it is the outcome",
        { Role: ColumnRole.Text } => use.Reason,
        _ => null,
    };
}
