namespace Lamella.Evidence;

/// <summary>The parts of a report that differ with the source of its figures. Sections ask the layout, and never the source.</summary>
internal sealed record ReportLayout
{
    private static readonly ReportLayout OfTotals = new()
    {
        BuildOverview = view => [ModelsPlot.Build(view)],
        BuildResults = TalliedArms.Build,
        BuildShortcuts = ShortcutSection.BuildBesideTotals,
        ListArmsByHospital = view => [view.MainArm, new(ArmKind.OwnModels)],
        PlotsSmallHospitals = false,
        SitesLegend = " Line: 95 % interval over patients. \u201CIts own model\u201D was trained on that hospital alone. Hospitals "
            + "differ in their patients, so compare models within a hospital.",
        Terms =
        [
            ("Totals", "Sums over the patients of all hospitals. Each hospital masks its part, so that only the sum can be read. "
                + "The methods say which totals carry noise."),
            ("Within hospitals", "A figure that compares only patients of the same hospital. Larger hospitals weigh more."),
        ],
    };

    private static readonly ReportLayout OfSignedScores = new()
    {
        BuildResults = DeployedArms.Build,
        BuildShortcuts = _ => null,
        SitesLegend = " Mark: mean over seeds; line: 95 % interval over patients, shown only if the study used one seed. \u201CIts own "
            + "model\u201D was trained on that hospital alone. Each hospital used its own test patients, so differences between hospitals "
            + "may come from their patients.",
        Terms =
        [
            ("Mean of the hospitals",
                "The average of the hospitals\u2019 results, each on its own test patients. Every hospital has the same weight."),
        ],
    };

    private static readonly ReportLayout OfPredictions = new()
    {
        BuildResults = ArmsSection.Build,
        BuildShortcuts = ShortcutSection.Build,
        SitesLegend = " Mark: mean over seeds; line: 95 % interval over patients. \u201CIts own model\u201D was trained on that hospital "
            + "alone. Hospitals with few patients have long lines. Compare hospitals by their lines, not only by their marks.",
    };

    /// <summary>Gets what builds the tables and plots that follow the first answer.</summary>
    public Func<ReportView, IEnumerable<XElement?>> BuildOverview { get; init; } = AnswersSection.BuildOverview;

    public required Func<ReportView, XElement> BuildResults { get; init; }

    public required Func<ReportView, XElement?> BuildShortcuts { get; init; }

    public Func<ReportView, IEnumerable<ArmId>> ListArmsByHospital { get; init; } = view => view.MainArms();

    /// <summary>Gets whether a hospital without a result has a row in the plot by hospital. Otherwise one sentence names them.</summary>
    public bool PlotsSmallHospitals { get; init; } = true;

    /// <summary>Gets the legend of that plot.</summary>
    public required string SitesLegend { get; init; }

    /// <summary>Gets the terms that only such a report uses.</summary>
    public ImmutableArray<(string Term, string Meaning)> Terms { get; init; } = [];

    public static ReportLayout Of(FigureSource source) => source switch
    {
        FigureSource.Totals => OfTotals,
        FigureSource.SignedScores => OfSignedScores,
        FigureSource.Predictions => OfPredictions,
        _ => throw new ArgumentOutOfRangeException(nameof(source)),
    };
}
