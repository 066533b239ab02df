namespace Lamella.Evidence;

/// <summary>Where the texts of the <see cref="SignedFiguresRecipe"/> differ from those with totals.</summary>
internal class SignedFiguresTexts(StudyProtocol protocol) : FirstTotalsTexts(protocol)
{
    public override RecipeFindings Findings => new SignedFindings(Protocol);

    /// <summary>Gets whether hospitals send totals of their own beside their figures.</summary>
    private bool SignsTotals => Protocol.Analyses is not null;

    public override string NameOlderRecipe() => "signed figures, which give real hospitals no result over all patients";

    protected override string DescribeCodeCounts() =>
        $"{base.DescribeCodeCounts()}, and sums for the report's table of patients (shares, means, spreads, missing values)";

    protected override string? DescribeTrainingTotals() =>
        SignsTotals ? $"{base.DescribeTrainingTotals()}; they have no masks, and stand under this hospital's name" : null;

    protected override string DescribeTestingTotals(SiteId site) => SignsTotals ? base.DescribeTestingTotals(site) : "";

    protected override string? SummariseRiskOfTotals(SiteId? site) => SignsTotals ? base.SummariseRiskOfTotals(site) : null;

    public override string NameRelease(TrainingMethod method, RoundKind kind) =>
        kind == RoundKind.Counting ? "counts of codes, and sums for the table of patients" : base.NameRelease(method, kind);

    protected override string NameUpdateRecipients() =>
        Plan.HasRegression ? "the coordinator; in a regression also the other training hospitals" : "the coordinator only";

    public override string? FindUse(DossierSubject subject, string statement, string field)
    {
        var hasBaseline = Protocol.Strategies.Any(strategy => Protocol.ClinicalBaselineOf(strategy.Name) is not null);
        return field == "overClinical" && !hasBaseline ? FieldUse.NotAsked : null;
    }

    protected override IEnumerable<DossierProtection> ProtectTotals(DossierSubject subject) => [];

    protected override string DescribeLastStep() => "The last step, which gives the model that is tested, is not repeated.";

    protected override bool MayBeSmall(DossierHospital? hospital) => hospital?.Policy.MinOwnPatients is not null;

    protected override IEnumerable<DossierLine> ListRisksOfTotals(DossierSubject subject) =>
        SignsTotals ? base.ListRisksOfTotals(subject) : [];

    public override string DescribeSplit() => new DesignText(Protocol) { FoldResult = "; a result is the mean over folds" }.DescribeSplit();

    public override string DescribeScopes() => "at each hospital and as their mean";

    public override string DescribeFits() => $"{TallyText.DescribeFits(Protocol, "in each hospital")} {FitsAlone}";

    protected override string? DescribeOmittedAnalyses()
    {
        if (!SignsTotals)
            return null;
        var decisionCurve = Protocol.Task is BinaryTask ? "there is no decision curve, " : "";
        return "Without masks each hospital sends its totals alone, so ratios and curves rest on the test patients of one seed, "
            + $"{decisionCurve}and a regression leaves out a hospital with fewer than {StratifiedFit.EventsPerTerm} events for each term.";
    }

    protected override bool ComparesWithinHospitals(ReportModel report) => report.Figures.ShownModel?.OverClinical is not null;
}
