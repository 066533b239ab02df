namespace Lamella.Bench;

/// <summary>A report's answer to a question whose true answer is no.</summary>
/// <param name="Claim">What a "Yes" claims.</param>
internal sealed record NullAnswer(StudyShape Shape, string Claim, bool IsYes)
{
    public const string SlidesAdd = "the slides add";

    public static IEnumerable<NullAnswer> Read(StudyTrail trail)
    {
        var shape = trail.Shape;
        if (shape.Has(Trait.RealSignal) || trail.ReadResults()?.Report is not { } report)
            yield break;

        // Without a table, slides that mirror a clinical variable do predict.
        var mirrorsUnknown = shape.Has(Trait.ClinicalSignal) && shape.Has(Trait.SlidesOnly);
        if (!mirrorsUnknown && report.FindAnswer("slides add") is { } slides)
            yield return new(shape, SlidesAdd, slides.StartsWith("Yes", StringComparison.Ordinal));
        if (shape.Has(Trait.ClinicalSignal))
            yield break;
        if (report.FindAnswer("together") is { } together)
            yield return new(shape, "training together helps", together.StartsWith("Yes", StringComparison.Ordinal));

        // Where hospitals differ in outcome, recognising them does predict over all patients.
        var scope = shape.HasAny(Trait.HospitalSignal, Trait.OneOutcome) ? StatedFigure.Within : StatedFigure.Overall;
        var chance = shape.Has(Trait.Number) ? 0 : 0.5;
        if (report.Figures.Find(figure => figure.Scope == scope) is { Low: { } low })
            yield return new(shape, "the model beats chance", low > chance);
    }
}
