namespace Lamella.Evidence;

/// <summary>The basis of a deployed study's report: the figures that hospitals signed into a ledger.</summary>
internal sealed class SignedBasis(Deployment ledger) : ReportBasis
{
    public override BasisWords Words { get; } = new()
    {
        Kicker = "Deployed federated study report",
        OriginTitle = "Origin",
        Rerun = "The ledger records every result, with the hospitals’ signatures. This command checks a copy of the ledger "
            + "and recreates this report:",
        TrafficTitle = "What crossed the network",
        Traffic = "The table shows the size of all models and model updates exchanged, as signed by the hospitals. The ledger "
            + "also records what was sent to measure accuracy. Slides, tiles, labels and identifiers did not leave the hospitals.",
        TrainingLoss = "Mean over the hospitals of the round, weighted by their training patients.",
        Counted = " under one seed, as signed by the hospitals",
        WhyNoIntervals = "the hospitals did not sign what these need",
        NoInterval = "The hospitals did not sign what an interval needs, so this report cannot tell a real difference from chance. "
            + "Propose the next study with \u201Creporting: verdict\u201D.",
        NoRun = "No run has finished yet.",
    };

    public override ImmutableArray<SiteScoringStatus> ScoringStatuses => ledger.ScoringStatuses;

    public override BaselineSpec GetBaselines(StudyProtocol protocol) => Capability.WithoutSkipped(protocol.Baselines);

    /// <summary>Hospitals report each fold.</summary>
    public override int CountPlannedRuns(StudyProtocol protocol) => protocol.Seeds.Length;

    public override ulong GetRepetition(StudyProtocol protocol, RunResult run) => protocol.Split.RepetitionOf(run.Seed);

    public override bool IsComplete(ResultIndex results) => ScoringStatuses.All(t => t.ReportedModels == t.RequestedModels)
        && results.Model.Results.Runs.Any(r => r.Arm == ArmNames.Federated);

    public override SiteCalibration? GetCalibration(ResultIndex results, SiteId site) =>
        ledger.Calibrations.FirstOrDefault(c => c.Strategy == results.Main && c.Site == site).Calibration;

    public override string DescribeFixing() =>
        $"The protocol names these analyses. Entry {ledger.Proposal.Entry} of the ledger fixed it on {ledger.Proposal.Date}, "
        + "before any hospital had approved the study or sent a result.";

    public override string DescribeSize(ReportView view) => $"federation {ledger.Federation}";

    public override string DescribeFigure(ArmSummary arm, HospitalShare share) => $"mean of {share}";

    public override string DescribePatients(ReportView view) => "patients";

    public override string DescribeOwnModels(ReportView view) => view.Model.Comparisons.Models is not null ? base.DescribeOwnModels(view)
        : "Hospitals\u2019 own models see all values, except at sites whose Lamella is too old for studies with several models.";

    public override XElement BuildSites(ReportView view) => DeployedSites.Build(view);

    public override XElement BuildPredictions(ReportView view) => DeployedPredictions.Build(view);

    public override IEnumerable<XElement?> BuildOrigin(ReportView view) =>
    [
        view.Model.ModelsLink == StudyFiles.ByModelName ? null : El("p", "Run it in the study\u2019s folder, which contains by-model."),
        ProvenanceSection.Facts("Ledger", [
            new("Federation", ledger.Federation), new("Last entry", $"{ledger.Head.Index}"),
            new("Hash of the last entry", ledger.Head.Hash), new("Coordinator key (SHA-256)", ledger.CoordinatorKey)]),
        Table(
            "Each hospital\u2019s signed answer to the study.",
            ["Hospital", "Answer", "By", "Role", "When", "Key (SHA-256, first digits)"],
            ledger.Consents.Select(
                c => (object?[])[view.SiteName(c.Site.Value), c.Answer, c.By, c.Role, c.When, El("td", Class("hash"), c.Key)])),
    ];

    public override ModelPassport AddOrigin(ModelPassport passport) => passport with
    {
        Federation = ledger.Federation,
        Ledger = ledger.Head,
        Privacy = ["Slides, tables and names stayed at the hospitals.", .. passport.Privacy],
    };
}
