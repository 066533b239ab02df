namespace Lamella.Site;

/// <summary>Asks to apply a trained model to a cohort's patients.</summary>
/// <param name="Model">Full path of the model with its passport.</param>
/// <param name="Output">Full path of the folder for the results.</param>
/// <param name="Slides">Full path of the original slides' folder; null for maps without pictures.</param>
/// <param name="Regions">Full path of a folder of drawn regions, without which results are also given; null for none.</param>
/// <param name="Cases">Maximum number of patients to show on slides.</param>
/// <param name="IsForeign">Whether another federation's coordinator may have signed the model.</param>
internal sealed record ExplainRequest(string Model, string Cohort, string Output, string? Slides, string? Regions, int Cases,
    bool IsForeign)
{
    public PageChoices Choices { get; init; } = new();
}
