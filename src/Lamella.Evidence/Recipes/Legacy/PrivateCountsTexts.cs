namespace Lamella.Evidence;

/// <summary>Where the texts of the <see cref="PrivateCountsRecipe"/> differ from those of private steps alone.</summary>
internal sealed class PrivateCountsTexts(StudyProtocol protocol) : PrivateStepsTexts(protocol)
{
    public override RecipeFindings Findings => new PrivateCountsFindings(Protocol);

    public override string NameOlderRecipe() => "private steps, whose guarantee leaves out hospitals that only test";

    protected override string DescribeTrainingTotals() =>
        "after training, with the noise of differential privacy: counts of test patients for the report's figures";

    protected override string DescribeTestingTotals(SiteId site) => "";

    public override string DescribeSigned()
    {
        var external = HasExternal ? " Only a hospital that does not train signs exact results." : "";
        return "Under each hospital's name: its number of training patients with noise, and the names and roles of those who "
            + $"approve.{external} The ledger keeps these without time limit.";
    }

    protected override string? SummariseRiskOfTotals(SiteId? site) => null;

    protected override string NameUpdateRecipients() => RecipientTexts.NameReadersOfSums(Protocol);

    public override string? FindUse(DossierSubject subject, string statement, string field) => field switch
    {
        "difference" or "overClinical" => FieldUse.NotAsked,
        "tally" when !HasExternal => FieldUse.NotAsked,
        _ => base.FindUse(subject, statement, field),
    };

    protected override IEnumerable<DossierProtection> ProtectTotals(DossierSubject subject)
    {
        var totals = TallyTexts.Describe(subject, "the noise that the study's epsilon requires");
        yield return new("Noise on totals", ProtectionTexts.On, $"{totals} {TallyTexts.OnlyNoise}");
    }

    protected override IEnumerable<DossierLine> ListRisksOfTotals(DossierSubject subject) => [];

    public override string DescribeScopes() => "over all hospitals";

    protected override IEnumerable<string> DescribeMasking() => MaskingText.Describe(Protocol);

    public override IEnumerable<string> DescribeStatistics(string metric, TalliedFigures figures)
    {
        yield return $"{TallyText.DescribeMainResult(Protocol, metric)}.";
        yield return "Figures and curves follow from masked counts of the test patients by outcome and range of score, with Gaussian "
            + $"noise of standard deviation {figures.Totals.CountNoise:0.0}. The ranges lower the AUC slightly. Its interval is a score "
            + "interval (Newcombe 2006), those of proportions are Wilson\u2019s, and the variance of the noise was added.";
    }
}
