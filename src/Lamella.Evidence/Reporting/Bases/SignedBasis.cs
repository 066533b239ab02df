namespace Lamella.Evidence;

/// <summary>The basis of a deployed study's report: the figures that hospitals signed into a ledger.</summary>
internal sealed class SignedBasis(Deployment ledger) : ReportBasis
{
    public override BasisWords Words { get; } = new()
    {
        Kicker = "Deployed federated study report",
        OriginTitle = "Origin",
        Rerun = "The ledger contains every result, signed by the hospital that measured it. This command checks a copy of the ledger "
            + "and recreates this report:",
        TrafficTitle = "What crossed the network",
        Traffic = "The table shows the size of all models and model updates exchanged, as signed by the hospitals. Accuracy figures "
            + "were also sent; the ledger contains them. Slides, tiles, labels and identifiers did not leave the hospitals.",
        TrainingLoss = "Mean over the hospitals of the round, weighted by their training patients.",
        SitesLegend = " Mark: mean over seeds; line: 95 % interval over patients"
            + ", shown only if the study used one seed. \u201CIts own model\u201D was trained on that hospital alone. Each "
            + "hospital used its own test patients, so differences between hospitals may come from their patients.",
        Counted = " under one seed, as signed by the hospitals",
        WhyNoIntervals = "the hospitals did not sign what these need",
        NoInterval = "The hospitals did not sign what an interval needs, so this report cannot tell a real difference from chance. "
            + "Propose the next study with \u201Creporting: verdict\u201D.",
        NoRun = "No run has finished yet.",
    };

    public override IEnumerable<(string Term, string Meaning)> Terms =>
    [
        ("Mean of the hospitals", "The average of the hospitals\u2019 results, each on its own test patients. Every hospital has the "
            + "same weight."),
    ];

    public override ImmutableArray<SiteScoringStatus> ScoringStatuses => ledger.ScoringStatuses;

    public override XElement? Notice => ledger.ProvesIdentity ? null : El("p", Class("notice"), El("b", "Signatures prove nothing. "),
        "This ledger uses the signatures of simulations, which anyone can forge.");

    public override IEnumerable<(string Item, string Asks, string Place, string Authors)> ChecklistItems => TripodChecklist.Deployed();

    public override string GetMainScope(StudyProtocol protocol) => ScopeNames.MeanOfSites;

    public override BaselineSpec GetBaselines(StudyProtocol protocol) => Capability.WithoutSkipped(protocol.Baselines);

    /// <summary>Hospitals report each fold.</summary>
    public override int CountPlannedRuns(StudyProtocol protocol) => protocol.Seeds.Length;

    public override ulong GetRepetition(StudyProtocol protocol, RunResult run) => protocol.Split.RepetitionOf(run.Seed);

    public override bool IsComplete(ReportView view) => ScoringStatuses.All(t => t.ReportedModels == t.RequestedModels)
        && view.Model.Results.Runs.Any(r => r.Arm == ArmNames.Federated);

    public override bool CanHaveInterval(StudyProtocol protocol) => protocol.Reporting.Verdict is not null;

    public override SiteCalibration? GetCalibration(ReportView view, SiteId site) =>
        ledger.Calibrations.FirstOrDefault(c => c.Strategy == view.Main && c.Site == site).Calibration;

    public override IReadOnlyList<(int Patients, SiteDifference Difference)> CompareWithClinical(ModelReport model, ModelReport clinical) =>
        model.SignedOverClinical;

    public override IEnumerable<string> GetLimits(ReportView view) => DeployedLimits.Of(view);

    public override string DescribeFixing() =>
        $"The protocol names these analyses. Entry {ledger.Proposal.Entry} of the ledger fixed it on {ledger.Proposal.Date}, "
        + "before any hospital had approved the study or sent a result.";

    public override string DescribeSize(ReportView view) => $"federation {ledger.Federation}";

    public override string DescribeFigure(ArmSummary arm, HospitalShare share) => $"mean of {share}";

    public override string DescribePatients(ReportView view) => "patients";

    public override string DescribeStatistics(StudyProtocol protocol) =>
        (protocol.IsEvaluation ? "Each hospital tested the model on its own patients and signed the results."
            : $"After each run, each hospital tested the federated model{(protocol.Baselines.Local ? " and its own model" : "")} on its "
                + "own test patients and signed the results. Means include only hospitals with results for every model.")
            + " A hospital\u2019s own interval is one over its patients: of an AUC after Newcombe (2006), otherwise by bootstrap "
            + $"({protocol.Reporting.Bootstrap:#,0} replicates)."
            + (protocol.Reporting.MinimumCell > 1 ? " Hospitals withhold results on outcome groups of fewer than "
                + $"{protocol.Reporting.MinimumCell} patients." : "");

    public override string DescribeOwnModels(ReportView view) => view.Model.Comparisons.Models is not null ? base.DescribeOwnModels(view)
        : "Hospitals\u2019 own models see all values, except at sites whose Lamella is too old for studies with several models.";

    public override XElement BuildSites(ReportView view) => DeployedSites.Build(view);

    public override XElement BuildArms(ReportView view) => DeployedArms.Build(view);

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
