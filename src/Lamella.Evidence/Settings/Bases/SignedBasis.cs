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
        SharedSlides = "Hospitals cannot compare their slides with each other. A patient whom two of them have counts twice, which can "
            + "make the results too good.",
        SeenPatients = "Each hospital left out the patients on whom it had trained the model in this federation. It cannot recognise "
            + "those who were used elsewhere, or under another id.",
        OriginOfTotals = "Each hospital calculated its part of the totals on its own patients. Nobody outside the hospital can check it.",
        Approvals = "Report, \"Origin\" (approval by each hospital)",
    };

    public override Audience AudienceOfModels => Audience.Members;

    public override ImmutableArray<SiteScoringStatus> ScoringStatuses => ledger.ScoringStatuses;

    public override ReportModel AddOverall(ReportModel report, ArmFigure overall) =>
        report with { Results = report.Results.AddToFirstRun(report.Figures.Metric, overall) };

    public override ReportModel HideStatuses(ReportModel report, Func<SiteScoringStatus, SiteScoringStatus> hide) =>
        report with { Deployment = ledger with { ScoringStatuses = [.. ledger.ScoringStatuses.Select(hide)] } };

    public override IEnumerable<ReportWarning> ListWarnings()
    {
        const string Text = "This ledger uses the signatures of simulations, which anyone can forge.";
        if (!ledger.ProvesIdentity)
            yield return new(WarningKind.Origin, Text, "Signatures prove nothing.");
    }

    public override string? FindOmissionOfHospitals(StudyProtocol protocol) => protocol.Texts.Findings.FindOmission(FigureKind.Hospital);

    public override string? DescribeEarlierStudy(StudyProtocol protocol) => UpdateWords.Describe(protocol);

    public override UpdateFindings? AnswerUpdate(ReportModel report) => UpdateAnswer.Read(report);

    public override string? WarnOfModel(StudyProtocol model) => FileAudiences.WarnOfModel(model, isSimulated: false);

    public override EpsilonWords GetEpsilonWords(TrainingPlan plan) => new(plan);

    public override BaselineSpec GetBaselines(StudyProtocol protocol) => Capability.WithoutSkipped(protocol.Baselines);

    public override string DescribeFixing() =>
        $"The protocol names these analyses. Entry {ledger.Proposal.Entry} of the ledger fixed it on {ledger.Proposal.Date}, "
        + "before any hospital had approved the study or sent a result.";

    public override string DescribeSize(ReportView view) => $"federation {ledger.Federation}";

    public override string DescribePatients(ReportView view) => "patients";

    public override XElement BuildSites(ReportView view) => DeployedSites.Build(view);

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
