namespace Lamella.Evidence;

/// <summary>One hospital trains and tests the models, with the protections that a consortium has.</summary>
internal class OneHospitalSetting : StudySetting
{
    public OneHospitalSetting()
    {
        Label = "Model";
        ModelName = "Model";
        Unsigned = "This model was trained on one computer, and nobody else vouches for it.";
        Everybody = "the study";
        ComparedPatients = "All patients";
        OfTrainingHospitals = "";
        InSubgroups = "in subgroups.";
        Trainers = "The study";
        Training = "Training";
        Slides = "Slides";
        SourceOfFigures = "Figures, curves and tables follow from sums over the patients";
        TileDrawer = "Lamella";
        TileEstimate = "is its excess";
        OwnNoisyScale = "were scaled with their mean and standard deviation over the patients, without outcomes. The model file carries "
            + "this scale, so it was clipped and shifted slightly at random.";
    }

    public override string IfSeveral(string words) => "";

    public override string NamePatients(HospitalShare hospitals, string patients) => $"the same {patients}";

    public override string ExplainChance(bool hasWithin) => "The model with slides may be no better than chance.";

    public override string Ask(string title) => $"How well does a model for {ReportFormat.Quote(title)} predict?";

    public override IEnumerable<ModelColumn> ListRivalColumns() => [];

    public override string NameDividers(StudyProtocol protocol) => "The study";

    public override string DescribeExchange() =>
        "The coordinator saw the hospital\u2019s model updates and summary statistics, but no data of single patients.";

    public override string MentionOwnModels(StudyProtocol protocol) => "";

    public override string DescribeComparisons(StudyProtocol protocol, string metric) =>
        $"{TallyText.DescribeBasisOfVerdicts(protocol, metric)} A model is called better or worse than another if the interval of their "
        + "paired difference excludes 0.";

    public override string DescribeClinicalComparison(TaskSpec task) =>
        "Models with slides were compared with the model on clinical data alone, by their paired difference.";
}
