namespace Lamella.Evidence;

/// <summary>A researcher analyses her own patients on her own computer. Nothing is exchanged, has noise, or is withheld.</summary>
internal class OneComputerSetting : OneHospitalSetting
{
    public OneComputerSetting()
    {
        Comparisons = [Comparison.ClinicalData];
        PatientSource = "source";
        ResultsHeading = "Results of the model";
        SizeHeads = [];
        PatientsHead = "All patients";
        NoFigure = "not estimable";
        QuartilesNote = "";
        RatesNote = "";
        RocPoints = "";
        FoldCurvesNote = "";
        SurvivalSteps = "";
        PublicHeading = "For the public, after your own check";
        MembersHeading = "For members of your project";
    }

    public override RecipeTexts GetTexts(StudyProtocol protocol) => new LocalTexts(protocol);

    public override ReportBasis GetUnsignedBasis(ReportModel report) => new LocalBasis(report);

    public override string AttributeNote(string hospitals, string note) => note;

    // The findings

    public override IEnumerable<SiteId> ListHospitals(StudyProtocol protocol) => [];

    public override FigureNotes GetNotes(StudyProtocol protocol) => new LocalFigureNotes(protocol);

    /// <summary>No page shows this answer, but programs expect it in <c>findings.json</c>.</summary>
    public override ReportAnswer AnswerTogether(TalliedHospitals answers, StudyProtocol protocol) =>
        VerdictText.Answer(protocol, difference: null, sentences: []);

    public override SampleSizeFindings? AnswerSampleSize(ResultIndex results)
    {
        var patients = results.Model.ReadTotals()!;
        return patients.Overall is null ? null : SampleSizeAnswer.Read(patients.Overall, patients.Patients, results.MetricName);
    }

    public override string? WarnOfTraining(ResultIndex results) => TrainingAdvice.ForUntrainedRegression(results.Model, results.Main);

    public override IEnumerable<string> ListLimitsOfHospitals(ResultIndex results) =>
        WasTestedElsewhere(results)
            ? ["All training patients come from one source. The external cohort shows how the model works there, and not everywhere."]
            : ["All patients come from one source. How well the model works elsewhere was not measured."];

    public override IEnumerable<string> ListLimitsOfSums(ResultIndex results) => [];

    // The sections

    public override string? CountHospitals(StudyProtocol protocol) => null;

    public override IEnumerable<(string Title, XElement? Section)> ListHospitalSections(ReportView view) => [];

    public override IEnumerable<(string Title, XElement? Section)> ListRunSections(ReportView view) =>
        view.Model.Curves.IsEmpty ? [] : [("Learning", LearningSection.Build(view))];

    public override XElement? BuildHospitalTable(ReportView view) => null;

    /// <summary>Scripts expect a forest plot, which elsewhere is that of the hospitals.</summary>
    public override IEnumerable<(string Name, XElement? Figure)> ListFurtherFigures(ReportView view) =>
        [("forest", ModelsPlot.Build(view))];

    public override IEnumerable<string> DescribeOtherWays(ResultIndex results) => [];

    public override IEnumerable<RunResult> ListTrainedRuns(ResultIndex results) => results.ListRuns(results.MainArm);

    public override string DescribeCurves(CurvesSection section) => "These figures follow from each patient\u2019s prediction.";

    public override IEnumerable<(string Term, string Meaning)> ListTerms(ReportView view) => [];

    public override ChecklistItem Apply(ChecklistItem aboutHospitals) =>
        aboutHospitals with { Place = "Not applicable: all patients come from one source", Authors = "" };

    public override string DescribeTileRounding(StudyProtocol protocol) => "";

    // Sharing: she clears her report herself.

    public override bool IsCleared(ReportModel report) => false;

    public override Audience GetAudience(ReportModel report) => Audience.Public;

    public override string DescribeSharing(ReportModel report) =>
        "This report has your exact figures, and some of them describe single patients.";

    public override IEnumerable<string> ListRestrictions(ReportModel report) => [];

    public override bool Marks(double? patients) => SinglePatients.IsFew(patients);

    public override IEnumerable<string> ListSinglePatients(ReportView view) => SinglePatients.List(view);
}
