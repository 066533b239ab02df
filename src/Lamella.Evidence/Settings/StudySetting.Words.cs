namespace Lamella.Evidence;

// The words in which the settings differ. One that can be empty starts with its space.
internal partial class StudySetting
{
    // The model

    /// <summary>Gets the adjective of the study's model, before a space.</summary>
    public string Federated => IfSeveral("federated ");

    /// <summary>Gets its name in a legend.</summary>
    public string Label { get; protected init; } = "Federated";

    /// <summary>Gets its name in the row of a table.</summary>
    public string ModelName { get; protected init; } = "Federated";

    /// <summary>Gets what a simulated model's passport does not prove.</summary>
    public string Unsigned { get; protected init; } = ModelPassport.SimulationNotice;

    // The patients

    public string Stratified => IfSeveral(", stratified by hospital");

    public string Within => IfSeveral(" within hospitals");

    public string Everybody { get; protected init; } = "all hospitals";

    /// <summary>Gets whom two models are compared on.</summary>
    public string ComparedPatients { get; protected init; } = "Within hospitals";

    public string PatientSource { get; protected init; } = "hospitals";

    public string OfTrainingHospitals { get; protected init; } = " of the training hospitals";

    public string TestingHospitals { get; protected init; } = "The hospitals that trained";

    public string ExternalMark { get; protected init; } = " (external)";

    // Tables and plots

    public string ResultsHeading { get; protected init; } = "Results of each way of training";

    /// <summary>Gets the heads of the columns that count who stands behind a figure.</summary>
    public ImmutableArray<string> SizeHeads { get; protected init; } = ["Hospitals", "Patients"];

    /// <summary>Gets the head of a table of patients with one column.</summary>
    public string PatientsHead { get; protected init; } = SummedPatientTable.OnlyHead;

    /// <summary>Gets what stands in place of a ratio that the report does not have.</summary>
    public string NoFigure { get; protected init; } = "withheld";

    public string InSubgroups { get; protected init; } = "in subgroups,";

    public string QuartilesNote { get; protected init; } = " Medians and quartiles are interpolated in narrow ranges.";

    public string RatesNote { get; protected init; } = " Not shown where they would tell a count of few patients.";

    public string RocPoints { get; protected init; } = ", with a point between each two ranges of score";

    public string FoldCurvesNote { get; protected init; } =
        " The federated curves are means over the folds; the others show the first fold.";

    // The methods

    public string Trainers { get; protected init; } = "The hospitals";

    public string Training { get; protected init; } = "Federated training";

    public string Slides { get; protected init; } = "Within each hospital, slides";

    public string MaskedFiles { get; protected init; } = "updates";

    public string SourceOfFigures { get; protected init; } =
        "Figures, curves and tables over all hospitals follow from masked sums (federated evaluation)";

    public string SurvivalSteps { get; protected init; } = " on short intervals";

    public string TileDrawer { get; protected init; } = "each hospital";

    public string TileEstimate { get; protected init; } = "was pooled with Mantel\u2013Haenszel weights";

    /// <summary>Gets how a single hospital's numbers were scaled with noise; null where several add theirs.</summary>
    public string? OwnNoisyScale { get; protected init; }

    // Sharing

    public string PublicHeading { get; protected init; } = "For the public";

    public string MembersHeading { get; protected init; } = "For members of the consortium";

    /// <summary>Gets words that apply only where hospitals work together.</summary>
    public virtual string IfSeveral(string words) => words;

    public virtual string NameStrategy(StudyProtocol protocol, string? strategy) =>
        protocol.Strategies.Length > 1 ? $"{ModelName} ({strategy})" : ModelName;

    /// <param name="patients">Their number, with its noun.</param>
    public virtual string NamePatients(HospitalShare hospitals, string patients) => $"{hospitals} with {patients}";

    /// <summary>Says whose a note on the data is.</summary>
    public virtual string AttributeNote(string hospitals, string note) => $"{hospitals}: {note}";
}
