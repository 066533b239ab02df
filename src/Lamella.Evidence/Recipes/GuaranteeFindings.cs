namespace Lamella.Evidence;

/// <summary>The report under the guarantee: one accuracy for each group, with noisy counts, and without curves or comparisons.</summary>
internal sealed class GuaranteeFindings(StudyProtocol protocol) : RecipeFindings(protocol)
{
    public const string Noisy = "Differential privacy adds noise to this figure, so rely on its interval, which includes the noise.";

    public override string CountPatients(int patients) => $"roughly {base.CountPatients(patients)}";

    public override string DescribeMainPatients(int patients, HospitalShare hospitals) =>
        $"training patients (about {patients:#,0}) of {hospitals}";

    public override string NameMainGroup() => GroupWords.Development.Name;

    public override string NoteSilentHospitals(int hospitals) => "";

    public override string CaptionHospitals() =>
        "Hospitals and their patients. Under differential privacy, no hospital says how many it has tested.";

    public override string NameTrainingCounts() => "Patients, with noise, rounded up";

    public override IEnumerable<string> DescribeTest(FigureKind kind)
    {
        if (kind == FigureKind.Overall)
            yield return GuaranteeTexts.Testing;
        if (Protocol.Task is RegressionTask)
            yield return "Differential privacy adds noise to this figure, which its interval includes, and makes large errors count less.";
        else
            yield return Noisy;
    }

    /// <summary>Its interval is then wider than the way from guessing to a perfect model.</summary>
    public override bool IsMostlyNoise(ReportedFigure figure) =>
        figure.High - figure.Low > 1 - ReportFormat.Chance(MetricSet.For(Protocol.Task).Primary.Name);

    /// <summary>The noise alone can lift a figure that far, but not its whole interval.</summary>
    public override double? SelectSuspicious(double? figure, double? lowerLimit) => lowerLimit;

    public override PredictionCurves ReadCurves(TalliedFigures figures) => new TalliedCurves(figures).Empty with
    {
        Absence = "There are no curves: under differential privacy, they would be mostly noise.",
    };

    /// <summary>The summary has all that is known about a held-out group.</summary>
    public override IEnumerable<GroupFindings> SelectDetailed(ImmutableArray<GroupFindings> groups) => [];

    public override ReportAnswer? AnswerSlides(SlidesAnswer comparison) => PrivateSlidesAnswer.Read(Protocol, comparison.Groups);

    public override string SummariseSlides(ReportFindings findings) => findings.Slides!.Sentences[0];

    public override string? FindOmission(FigureKind kind) => kind switch
    {
        FigureKind.WithinHospitals or FigureKind.MinusClinicalModel =>
            "With differential privacy, hospitals send no sums that compare patients or models within a hospital.",
        FigureKind.MinusOwnModels => "With differential privacy, hospitals send no comparison with their own models.",
        FigureKind.Hospital => "Under differential privacy, each hospital\u2019s own result stays at that hospital.",
        _ => null,
    };

    public override IEnumerable<(string Term, string Meaning)> DefineWithheld() => [];
}
