namespace Lamella.Evidence;

// Which sections, tables and pictures a report has.
internal partial class StudySetting
{
    /// <summary>Gets the question of a study whose protocol asks none.</summary>
    public virtual string Ask(string title) =>
        $"Does a model for {ReportFormat.Quote(title)} improve when hospitals train it together instead of alone?";

    /// <summary>Counts the hospitals, for the byline and the methods; null where they are not worth naming.</summary>
    public virtual string? CountHospitals(StudyProtocol protocol) => ReportFormat.Count(protocol.Sites.Length, "hospital");

    /// <summary>Lists the sections about single hospitals, with their short titles.</summary>
    public virtual IEnumerable<(string Title, XElement? Section)> ListHospitalSections(ReportView view) =>
        [("By hospital", SitesSection.Build(view)), ("Disease or hospital?", ShortcutSection.Build(view))];

    /// <summary>Lists the supplement's sections on how the study ran.</summary>
    public virtual IEnumerable<(string Title, XElement? Section)> ListRunSections(ReportView view) =>
    [
        ("Rounds", ParticipationSection.BuildRoundsSection(view)),
        ("Learning", LearningSection.Build(view)),
        ("Network", TrafficSection.Build(view)),
    ];

    public virtual XElement? BuildHospitalTable(ReportView view) => ParticipationSection.BuildHospitals(view);

    /// <summary>Draws the summary's picture for the answer about the hospitals.</summary>
    public virtual XElement? DrawTogether(SummaryPictures pictures) => pictures.DrawOwnModels();

    /// <summary>Lists the figures that get a file although the page does not have them.</summary>
    public virtual IEnumerable<(string Name, XElement? Figure)> ListFurtherFigures(ReportView view) => [];

    /// <summary>Lists the columns that compare each model with those of the hospitals.</summary>
    public virtual IEnumerable<ModelColumn> ListRivalColumns() => [ModelColumn.OfDifference("minus own models", model => model.OverOwn)];

    /// <summary>Describes the ways of training that only a simulation has, beside the totals.</summary>
    public virtual IEnumerable<string> DescribeOtherWays(ResultIndex results) => BaselineText.Describe(results);

    /// <summary>Lists the runs whose model files the report names.</summary>
    public virtual IEnumerable<RunResult> ListTrainedRuns(ResultIndex results) => results.Model.Results.Runs;

    public virtual string ExplainHospitalsPlot() =>
        " Line: 95 % interval over patients. \u201CIts own model\u201D was trained on that hospital alone. Hospitals differ in their "
        + "patients, so compare models within a hospital.";

    /// <summary>Says what a group's curves and tables follow from.</summary>
    public virtual string DescribeCurves(CurvesSection section) => section.DescribeTotals();

    /// <summary>Lists the glossary's terms for the work between hospitals.</summary>
    public virtual IEnumerable<(string Term, string Meaning)> ListTerms(ReportView view) => GlossarySection.OfFederation(view);

    /// <summary>Gets a checklist's item about single hospitals as it applies here.</summary>
    public virtual ChecklistItem Apply(ChecklistItem aboutHospitals) => aboutHospitals;
}
