namespace Lamella.Cli;

/// <summary>The option <c>--budget</c>, which says how much of each slide an encoder reads.</summary>
internal sealed class BudgetOption : Option<string?>
{
    /// <param name="purpose">The first sentence of its help.</param>
    public BudgetOption(string purpose)
        : base("--budget")
    {
        var choices = TileBudget.OfOwnSlides.Select(choice => $"{choice.Name}: {choice.Description}");
        Description = $"{purpose} Default: {TileBudget.Default.Name}. {string.Join(' ', choices)}";
        AcceptOnlyFromAmong([.. TileBudget.OfOwnSlides.Select(choice => choice.Name)]);
    }

    /// <returns>Null if the option is not given.</returns>
    public TileBudget? Read(ParseResult parsed) => TileBudget.OfOwnSlides.FirstOrDefault(budget => budget.Name == parsed.GetValue(this));
}
