namespace Lamella.Bench;

/// <summary>Options of a pilot's command, with the choices that the study has after them.</summary>
internal sealed record ChosenOptions(HistoryChoices Choices, params string[] Words)
{
    public ChosenOptions Add(params string[] further) => this with { Words = [.. Words, .. further] };
}

/// <summary>Draws an option that replaces a part of a study's choices.</summary>
internal sealed class OptionChooser(UntidyChance chance)
{
    public static ChosenOptions RequireConsent(HistoryChoices choices) =>
        Include(choices, choices.Criteria with { NeedsConsent = true }, HistoryCriteria.Consent);

    /// <param name="isFirst">Whether they begin the project. Later, another positive code would make a further study.</param>
    public ChosenOptions Draw(HistoryChoices choices, bool isFirst) => chance.Between(1, 8) switch
    {
        1 or 2 => RequireConsent(choices),
        3 or 4 => LimitAges(choices, chance.Pick("40..", "..78")),
        5 => Include(choices, default, "none"),
        6 when isFirst && choices.HasClasses => Reverse(choices),
        _ => Predict(choices, chance.Pick("age", "size", HistoryChoices.UsualPredictors)),
    };

    private static ChosenOptions Include(HistoryChoices choices, HistoryCriteria criteria, string word) =>
        new(choices with { Criteria = criteria }, "--include", word);

    private static ChosenOptions LimitAges(HistoryChoices choices, string ages) =>
        Include(choices, choices.Criteria with { Ages = ages }, $"age={ages}");

    private static ChosenOptions Reverse(HistoryChoices choices)
    {
        var positive = HistoryPatient.Spell(choices.Positive == "no");
        return new(choices with { Positive = positive }, "--positive", positive);
    }

    private static ChosenOptions Predict(HistoryChoices choices, string predictors) =>
        new(choices with { Predictors = predictors }, ["--predictors", .. predictors.Split(' ')]);
}
