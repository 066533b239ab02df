namespace Lamella.Evidence;

/// <summary>Where the texts of the <see cref="FirstTotalsRecipe"/> differ from those of the masked recipe.</summary>
internal class FirstTotalsTexts(StudyProtocol protocol) : MaskedTexts(protocol)
{
    protected const string FitsAlone =
        "A hospital outside a masked sum took these steps alone, and such estimates were combined by their information.";

    public override RecipeFindings Findings => new FirstTotalsFindings(Protocol);

    protected bool HasExternal => Protocol.MainSites.Length < Protocol.Sites.Length;

    public override string NameOlderRecipe() => "the totals of 0.3.0, which give held-out patients no masks";

    protected override string DescribeTestingTotals(SiteId site) =>
        ", with counts and sums for the report, which have noise but no masks and stand under this hospital's name";

    public override string DescribePartners() => Protocol.MainSites.Length switch
    {
        1 => "The final model.",
        2 => "The model of every round. Each of the two training hospitals can work out the other's updates.",
        _ when !Plan.Sum.HidesHospitals => "The model of every round. All others together can work out one hospital's updates.",
        _ => base.DescribePartners(),
    };

    public override string? FindUse(DossierSubject subject, string statement, string field) =>
        field == "tally" && HasExternal ? null : base.FindUse(subject, statement, field);

    protected override IEnumerable<DossierProtection> ProtectTraining(DossierSubject subject) =>
        Plan.Sum.HidesHospitals ? base.ProtectTraining(subject) : [];

    protected override string? DescribeHeldOutTotals(DossierSubject subject)
    {
        if (!HasExternal)
            return null;
        return "A hospital that only tests sends its totals under its own name, with the full noise and without masks, unless it has "
            + "fewer patients than the smallest cell.";
    }

    public override string DescribeFits() => HasExternal ? $"{base.DescribeFits()} {FitsAlone}" : base.DescribeFits();

    public override IEnumerable<string> ListLimits(ReportModel report)
    {
        if (DescribeOmittedAnalyses() is { } omitted)
            yield return omitted;
        foreach (var limit in base.ListLimits(report))
            yield return limit;
        if (Protocol.Task is RegressionTask && report.Deployment is not null && ComparesWithinHospitals(report))
        {
            yield return "If a hospital ran Lamella 0.3.0 or earlier, R\u00B2 within hospitals and any answer about the slides reward a "
                + "model for recognising the hospital. The ledger does not record the hospitals\u2019 versions.";
        }
    }

    protected virtual string? DescribeOmittedAnalyses()
    {
        if (Protocol.Task is not BinaryTask || !HasExternal)
            return null;
        return "The external hospitals have no ROC or calibration curves, because each sends its counts alone and with the full noise.";
    }

    protected virtual bool ComparesWithinHospitals(ReportModel report) => true;

    public override IEnumerable<string> ListLimitsOfTotals() => [];
}
