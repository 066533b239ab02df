namespace Lamella.Evidence;

/// <summary>A researcher tests a finished model on her own patients, on her own computer. Nothing is trained or withheld.</summary>
internal sealed class OwnValidationSetting : OneComputerSetting
{
    /// <summary>Supplies what does not depend on where a finished model is tested.</summary>
    private readonly ValidationSetting validation = new();

    public OwnValidationSetting()
    {
        Comparisons = [];
        ModelName = validation.ModelName;
    }

    public override StudySetting OnOneComputer => OwnValidation;

    public override bool TestsEveryPatient(StudyProtocol protocol) => true;

    public override string? FindRetrainedStudy(StudyProtocol protocol) => null;

    public override string NameStrategy(StudyProtocol protocol, string? strategy) => ModelName;

    // The findings

    public override SampleSizeFindings? AnswerSampleSize(ResultIndex results) => null;

    public override string? WarnOfTraining(ResultIndex results) => null;

    public override string? WarnOfOverlap(ReportModel report)
    {
        if (report.IsOverlapChecked)
            return null;
        return "Overlap with the training patients was not checked, because the model\u2019s files do not identify them. If it was "
            + "trained on some of these patients, its results are too high.";
    }

    public override bool WasTestedElsewhere(ResultIndex results) => true;

    public override IEnumerable<string> ListLimitsOfHospitals(ResultIndex results) =>
        ["The results hold for this cohort. The model may work differently elsewhere."];

    public override IEnumerable<string> ListLimitsOfTraining(ResultIndex results)
    {
        if (results.Model.IsOverlapChecked)
            yield return "Patients whose slides trained the model were left out. Another slide of such a patient is not recognised.";
    }

    // The sections

    public override string Ask(string title) => "How well does a finished model work for these patients?";

    // The methods

    public override IEnumerable<string> DescribeDesign(StudyProtocol protocol) => ["All of them tested the model."];

    public override IEnumerable<string> SummariseTraining(ReportView view) =>
        [$"The study tested a finished {ModelWords.Describe(view.Protocol)} on one computer; nothing was trained."];

    public override IEnumerable<string> DescribeTraining(ReportView view) => validation.DescribeTraining(view);

    public override IEnumerable<string> DescribeBaselines(BaselineTrainingText baselines) => [];

    public override string DescribeMissingValues(StudyProtocol protocol) => validation.DescribeMissingValues(protocol);

    public override string DescribeComparisons(StudyProtocol protocol, string metric) =>
        $"The main result is the {metric} over all patients.";

    // Sharing

    public override string? WarnOfModel(StudyProtocol protocol) => null;

    public override IEnumerable<string> DescribeModelSharing(ReportModel report) => [];
}
