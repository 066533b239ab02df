namespace Lamella.Evidence;

/// <summary>The basis of a simulation's report: the predictions for every patient.</summary>
internal sealed class SimulatedBasis : ReportBasis
{
    public override BasisWords Words { get; } = new()
    {
        Kicker = "Federated study report",
        OriginTitle = "Run it again",
        Rerun = "This command repeats the study. With the same data, machine and build it produces identical models:",
        TrafficTitle = "What would have crossed the network",
        Traffic = "In this simulation, no data left the computer. A deployed study would have exchanged models and model updates of the "
            + "size below. Slides, tiles, labels and identifiers would have stayed at the hospitals.",
        TrainingLoss = "Each arm's loss is measured on its own training patients, so do not compare its level between arms.",
        SitesLegend = " Mark: mean over seeds; line: 95 % interval over patients"
            + ". \u201CIts own model\u201D was trained on that hospital alone. Hospitals with few patients have long lines. "
            + "Compare hospitals by their lines, not only by their marks.",
        Counted = "",
        WhyNoIntervals = "the models do not differ, or few patients were tested",
        NoInterval = "There is no interval, because too few patients were tested, or because the models never differ.",
        NoRun = "No federated model was trained, so there is nothing to compare.",
    };

    public override IEnumerable<(string Term, string Meaning)> Terms =>
    [
        ("Ensemble", "The average of the local models' predictions. It needs no federated training, so federated training is only "
            + "worthwhile if it does better."),
        ("Pooled", "One model trained on all data in one place. Only a simulation can do this."),
    ];

    public override bool HasShortcuts => true;

    public override IEnumerable<(string Item, string Asks, string Place, string Authors)> ChecklistItems => TripodChecklist.Simulated();

    public override string GetMainScope(StudyProtocol protocol) => RunScorer.MainScope(protocol);

    public override BaselineSpec GetBaselines(StudyProtocol protocol) => protocol.Baselines;

    /// <summary>The folds of a seed are one result.</summary>
    public override int CountPlannedRuns(StudyProtocol protocol) => protocol.Seeds.DistinctBy(protocol.Split.RepetitionOf).Count();

    public override ulong GetRepetition(StudyProtocol protocol, RunResult run) => run.Seed;

    public override bool IsComplete(ReportView view) => true;

    public override bool CanHaveInterval(StudyProtocol protocol) => true;

    public override SiteCalibration? GetCalibration(ReportView view, SiteId site) =>
        PredictionTable.Score(view.MainPredictions()!.TestRows(ScopeNames.Site(site))) is { Count: > 0 } patients
        && MinimumCell.GetSuppressionReason(view.Protocol.Task, patients, view.Protocol.Reporting.MinimumCell) is null
            ? SiteCalibration.Of(patients.Distinct, 1, 1) : null;

    public override IReadOnlyList<(int Patients, SiteDifference Difference)> CompareWithClinical(ModelReport model, ModelReport clinical) =>
        [.. ModelComparer.Measure(model.Report, clinical.Report)];

    public override IEnumerable<string> GetLimits(ReportView view) => StudyLimits.Of(view);

    public override string DescribeFixing() =>
        "The protocol names these analyses. A simulation cannot show that it was written before the results.";

    public override string DescribeSize(ReportView view) =>
        ReportFormat.Count(view.Model.Sites.Sum(s => s.CountPatients(view.Protocol)), "patient");

    public override string DescribeFigure(ArmSummary arm, HospitalShare share) =>
        ReportFormat.Range(arm.Low, arm.High) + (arm.Sites is null ? "" : $", mean of {share}");

    public override string DescribePatients(ReportView view) => DescribeSize(view);

    public override string DescribeStatistics(StudyProtocol protocol) =>
        (MetricSet.For(protocol.Task).Primary.Name != MetricNames.Auc ? "Other intervals"
            : "The 95 % interval of an AUC is a score interval (Newcombe 2006) with the variance of Hanley and McNeil (1982) or, where it "
                + "is larger, of DeLong et al. (1988). Other intervals")
            + $" are 95 % percentile bootstrap intervals ({protocol.Reporting.Bootstrap:#,0} replicates) over patients, "
            + "stratified by outcome group. For means and differences, each resampled patient is used for all seeds and both "
            + "models, so testing the same patients under several seeds does not narrow the interval. "
            + "They are not corrected for multiple comparisons."
            + (protocol.Reporting.MinimumCell > 1
                ? $" Results on outcome groups of fewer than {protocol.Reporting.MinimumCell} patients are withheld." : "");

    public override XElement BuildSites(ReportView view) => ParticipationSection.Sites(view);

    public override XElement BuildArms(ReportView view) => ArmsSection.Build(view);

    public override XElement BuildPredictions(ReportView view) => PredictionSection.Build(view);

    public override IEnumerable<XElement?> BuildOrigin(ReportView view) =>
    [
        El("p", "Beside this report, the folder predictions has each patient\u2019s id, outcome and predictions. "
            + (view.Model.Comparisons.Models is null ? "Pass the report on alone, or delete that folder first."
                : "The study has one such folder at the top, and one for each model in by-model. Pass on only the files report.html, "
                    + "or delete all these folders first.")),
    ];

    public override ModelPassport AddOrigin(ModelPassport passport) => passport with
    {
        IsSimulated = true,
        Privacy = ["One computer read the data of all hospitals. No hospital approved the study.", .. passport.Privacy],
        Limits = [ModelPassport.SimulationNotice, .. passport.Limits],
    };
}
