namespace Lamella.Evidence;

/// <summary>Hospitals test a finished model on all their patients. Nothing is trained, compared or released.</summary>
internal sealed class ValidationSetting : StudySetting
{
    public ValidationSetting()
    {
        Comparisons = [];
        ModelName = "Finished model";
        OfTrainingHospitals = "";
        TestingHospitals = "The hospitals";
        ExternalMark = "";
        ResultsHeading = "Results of the model";
        MaskedFiles = "totals";
    }

    public override StudySetting OnOneComputer => OwnValidation;

    public override bool TestsEveryPatient(StudyProtocol protocol) => true;

    public override string? FindRetrainedStudy(StudyProtocol protocol) => null;

    public override string NameStrategy(StudyProtocol protocol, string? strategy) => ModelName;

    // The findings

    public override IEnumerable<SiteId> ListForecastingHospitals(StudyProtocol protocol) => protocol.MainSites;

    public override ReportAnswer AnswerTogether(TalliedHospitals answers, StudyProtocol protocol) => answers.DescribeEachHospital();

    public override bool WasTestedElsewhere(ResultIndex results) => true;

    public override IEnumerable<string> ListLimitsOfTraining(ResultIndex results) => [results.Basis.Words.SeenPatients];

    // The sections

    public override string Ask(string title) => "How well does a finished model work for the patients of these hospitals?";

    public override IEnumerable<(string Title, XElement? Section)> ListHospitalSections(ReportView view) =>
        [("By hospital", SitesSection.Build(view))];

    public override IEnumerable<(string Title, XElement? Section)> ListRunSections(ReportView view) =>
        [("Network", TrafficSection.Build(view))];

    public override XElement? DrawTogether(SummaryPictures pictures) => pictures.DrawHospitals();

    public override string ExplainHospitalsPlot() => " Line: 95 % interval.";

    // The methods

    public override IEnumerable<string> DescribeDesign(StudyProtocol protocol)
    {
        yield return protocol.Updates is null
            ? "Each hospital tested the model on all its patients."
            : "Each hospital tested the model on the patients who, by its records, were not in the model's study.";
    }

    public override IEnumerable<string> SummariseTraining(ReportView view) =>
        [$"The hospitals tested a finished {ModelWords.Describe(view.Protocol)}; nothing was trained."];

    public override IEnumerable<string> DescribeTraining(ReportView view)
    {
        if (view.Protocol.Start is { } start)
            yield return $"The study trained nothing: it tested a finished model, whose weights have the SHA-256 {start.Model}.";
    }

    public override IEnumerable<string> DescribeBaselines(BaselineTrainingText baselines) => [];

    public override string DescribeMissingValues(StudyProtocol protocol) => MissingValueText.DescribeFixedReplacement(protocol);

    public override string MentionOwnModels(StudyProtocol protocol) => "";

    public override string DescribeComparisons(StudyProtocol protocol, string metric) =>
        $"The main result is the {metric} over all patients. The figure within hospitals is a mean over hospitals, each weighted by "
        + $"{FigureNotes.DescribeWeight(protocol.Task)}.";

    // Sharing

    public override string? FindObstacleOfDesign(ReportModel report) => null;

    public override string? WarnOfModel(StudyProtocol protocol) => null;

    public override IEnumerable<string> DescribeModelSharing(ReportModel report) => [];
}
