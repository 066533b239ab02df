namespace Lamella.Evidence;

/// <summary>The report from the figures of single hospitals, averaged over hospitals and seeds.</summary>
internal sealed class SignedFindings(StudyProtocol protocol) : FirstTotalsFindings(protocol)
{
    public override IEnumerable<SiteId> PooledSites => Protocol.Sites.Select(site => site.Id);

    public override int MinSeeds => MeanDifference.MinSeeds;

    public override string NameMainGroup() => GroupWords.Everybody;

    public override string CaptionPatients(string whose)
    {
        if (!Protocol.Plan.Sum.IsMasked)
            return $"Patients{whose}, from the sums that each sent without masks. The figures are approximate: each sum carries noise.";

        var patients = Protocol.Split.IsSameForAllSeeds ? "Training patients" : "Patients";
        return $"{patients}{whose}, from one masked sum. The figures are approximate: each patient has a secret weight, and each sum "
            + "carries noise.";
    }

    public override string? FindOnlyScope(string arm) => null;

    public override IEnumerable<PredictionRow> Pool(IEnumerable<PredictionRow> rows) => rows;

    public override string ExplainHospitalsPlot(ReportView view) => view.Layout.SitesLegend;

    public override string DescribeReleasedSeed(ulong seed) =>
        $"The answer is about the study's models of all seeds. This folder has the one of seed {seed}:";

    public override ArmDifference? CompareWithClinical(ModelReport model, ModelReport clinical) =>
        ClinicalComparer.Compare(model, clinical);

    public override string DescribeVerdictRule() =>
        "By the protocol\u2019s rule the interval, which covers chance in training and in the choice of patients, must not include 0.";

    public override string? FindVerdictObstacle(ResultIndex results, ArmDifference mean)
    {
        if (mean.Verdict is null)
            return results.Basis.Words.NoInterval;
        if (!mean.IsUnfinished || results.Model.Curves.Any(point => point.Loss is not null))
            return null;
        return "No hospital reported its training loss, so nobody can tell whether training had come to its end. "
            + "Allow the metric training-loss in the hospitals\u2019 policies.";
    }

    public override string? DescribePendingTotals() => null;

    public override string DescribeMissingTotals(ReportModel report, string hospitals) =>
        $"The analyses lack the patients of {hospitals}, which have too few test patients, have not answered yet, or did not allow "
        + "their totals.";
}
