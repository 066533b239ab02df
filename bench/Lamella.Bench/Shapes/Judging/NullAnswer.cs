namespace Lamella.Bench;

/// <summary>A report's answer to a question whose true answer is no.</summary>
/// <param name="Claim">What a "Yes" claims.</param>
internal sealed record NullAnswer(StudyShape Shape, string Claim, bool IsYes)
{
    public const string SlidesAdd = "the slides add";

    /// <summary>The words of an answer that the slides do harm.</summary>
    public const string SlidesHarm = "predicts worse than the clinical data alone";

    public static IEnumerable<NullAnswer> Read(StudyTrail trail)
    {
        if (trail.ReadResults()?.Report is not { } report)
            return [];
        return trail.Shape.Has(Trait.RealSignal) ? ReadWithSignal(trail, report) : ReadWithoutSignal(trail, report);
    }

    private static IEnumerable<NullAnswer> ReadWithSignal(StudyTrail trail, ReportPage report)
    {
        var shape = trail.Shape;
        if (SlideClaim.Read(trail) is not { } slides)
            yield break;
        if (shape.Has(Trait.SlidesHelpInTraining))
            yield return new(shape, "the slides add at a new hospital", slides.IsYes);
        else
            yield return new(shape, "the slides do harm", report.Summary.Answers.Exists(answer => answer.Contains(SlidesHarm)));
    }

    private static IEnumerable<NullAnswer> ReadWithoutSignal(StudyTrail trail, ReportPage report)
    {
        var shape = trail.Shape;

        // Without a table, slides that mirror a clinical variable do predict.
        var mirrorsUnknown = shape.Has(Trait.ClinicalSignal) && shape.Has(Trait.SlidesOnly);
        if (!mirrorsUnknown && SlideClaim.Read(trail) is { } slides)
            yield return new(shape, SlidesAdd, slides.IsYesSomewhere);
        if (shape.Has(Trait.ClinicalSignal))
            yield break;
        if (report.FindAnswer("together") is { } together)
            yield return new(shape, "training together helps", together.StartsWith("Yes", StringComparison.Ordinal));

        var differByHospital = shape.HasAny(Trait.HospitalSignal, Trait.OneOutcome);
        if (!differByHospital && report.FindAnswer("other hospitals") is { } elsewhere && elsewhere != "Not tested.")
            yield return new(shape, "training together helps elsewhere", elsewhere.StartsWith("Yes", StringComparison.Ordinal));

        // Where hospitals differ in outcome, recognising them does predict over all patients.
        var scope = differByHospital ? StatedFigure.Within : StatedFigure.Overall;
        var chance = shape.Has(Trait.Number) ? 0 : 0.5;
        if (report.Figures.Find(figure => figure.Scope == scope && figure.Group == StatedFigure.Overall) is { Low: { } low })
            yield return new(shape, "the model beats chance", low > chance);
        var heldOut = report.Figures.Where(figure => figure.Group is StatedFigure.External or StatedFigure.TestSet);
        if (heldOut.FirstOrDefault(figure => scope == StatedFigure.Overall || figure.Scope == scope) is { Low: { } lowHeldOut })
            yield return new(shape, "the model beats chance on held-out patients", lowHeldOut > chance);
    }
}
