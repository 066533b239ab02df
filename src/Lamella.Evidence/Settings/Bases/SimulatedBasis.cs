namespace Lamella.Evidence;

/// <summary>The basis of a simulation's report: the predictions for every patient.</summary>
internal class SimulatedBasis : ReportBasis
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
        Counted = "",
        SharedSlides = "No two hospitals had identical slides. Only a simulation can check that: real hospitals cannot compare their "
            + "slides.",
        SeenPatients = "A simulation cannot always tell whether the model was trained on some of these patients. If so, its results are "
            + "too high.",
        OriginOfTotals = StudyLimits.Simulated,
        RetrainingObstacle = "a simulation cannot compare it with the study that it retrains",
    };

    /// <summary>A simulation also has each hospital's own model, which never leaves a real one.</summary>
    public override Audience AudienceOfModels => Audience.Home;

    public override IEnumerable<(string Term, string Meaning)> Terms =>
    [
        ("Ensemble", "The average of the local models' predictions. It needs no federated training, so federated training is only "
            + "worthwhile if it does better."),
        ("Pooled", "One model trained on all data in one place. Only a simulation can do this."),
    ];

    public override string? WarnOfModel(StudyProtocol model) => FileAudiences.WarnOfModel(model, isSimulated: true);

    public override EpsilonWords GetEpsilonWords(TrainingPlan plan) => new ImitatedEpsilonWords(plan);

    public override BaselineSpec GetBaselines(StudyProtocol protocol) => protocol.Baselines;

    public override string DescribeFixing() =>
        "The protocol names these analyses. A simulation cannot show that it was written before the results.";

    public override string DescribeSize(ReportView view) =>
        view.Model.DescribeSize(view.Model.Sites.Sum(s => s.CountPatients(view.Protocol)));

    public override string DescribePatients(ReportView view) => DescribeSize(view);

    public override XElement BuildSites(ReportView view) => new HospitalTable(view).Build();

    public override IEnumerable<XElement?> BuildOrigin(ReportView view) =>
    [
        El("p", "Beside this report, the folder predictions has each patient\u2019s id, outcome and predictions."),
    ];

    public override ModelPassport AddOrigin(ModelPassport passport) => passport with
    {
        IsSimulated = true,
        Privacy = ["One computer read the data of all hospitals. No hospital approved the study.", .. passport.Privacy],
        Limits = [ModelPassport.SimulationNotice, .. passport.Limits],
    };
}
