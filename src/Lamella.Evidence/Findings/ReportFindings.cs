using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>
/// The record of one model of a study: what happened, what was measured, and what follows from that. It is stored as
/// <c>findings.json</c> (docs/findings.schema.json). The report, its checklists, the model card and all pages read only this and the
/// protocol.
/// </summary>
public sealed record ReportFindings
{
    internal const string FileName = ResultModels.FindingsName;

    private static readonly FigureKind[] LeadingKinds =
        [FigureKind.External, FigureKind.TestSet, FigureKind.Overall, FigureKind.MeanOfHospitals];

    [JsonConstructor]
    internal ReportFindings()
    {
    }

    /// <summary>Gets the study's short name.</summary>
    public string Study => AllFigures.Study;

    /// <summary>Gets the model or strategy that figures and answers are about.</summary>
    public required string? Model { get; init; }

    /// <summary>Gets the metric of the figures: <c>auc</c>, <c>cindex</c> or <c>r2</c>.</summary>
    public string Metric => AllFigures.Metric;

    /// <summary>Gets whether the patients were analysed on one computer, without masks or noise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLocal { get; init; }

    /// <summary>Gets each figure that the study asks for, with its value or with the reason for its absence.</summary>
    public required ImmutableArray<ReportedFigure> Figures { get; init; }

    /// <summary>Gets the figure that leads the report: that of the hardest test which has one. Null if none has.</summary>
    [JsonIgnore]
    public ReportedFigure? Headline => LeadingKinds.Select(kind => Figures.Find(kind)).FirstOrDefault(figure => figure is not null);

    /// <summary>Gets how well the model predicts over all patients, or why that is unknown; null in some older results.</summary>
    public required ReportAnswer? Accuracy { get; init; }

    /// <summary>Gets whether training together helps; in the test of a finished model, how well that works.</summary>
    public required ReportAnswer Together { get; init; }

    /// <summary>Gets whether training together helps at hospitals that trained no model; null if the study does not ask.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReportAnswer? Elsewhere { get; init; }

    /// <summary>Gets whether the slides add to the clinical data; null if the study does not ask.</summary>
    public required ReportAnswer? Slides { get; init; }

    /// <summary>Gets how the model compares with a column of a pilot's table; null without one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReportAnswer? Rival { get; init; }

    /// <summary>Gets which tissue the model relies on; null if the study cannot ask that.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonInclude]
    internal TissueFindings? Tissue { get; init; }

    /// <summary>Gets whether the model is better than that of the study which this one updates; null in other studies.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonInclude]
    internal UpdateFindings? Update { get; init; }

    /// <summary>Gets how many patients would give a useful interval; null unless a local study has its figure.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonInclude]
    internal SampleSizeFindings? SampleSize { get; init; }

    /// <summary>Gets what a reader must know beside the answers.</summary>
    public required ImmutableArray<ReportWarning> Warnings { get; init; }

    /// <summary>Gets what cannot be concluded.</summary>
    public ImmutableArray<string> Limits { get; init; } = [];

    /// <summary>Gets how comparisons and figures were calculated, a paragraph for each.</summary>
    public ImmutableArray<string> Methods { get; init; } = [];

    /// <summary>Gets the patients of all hospitals, if the totals count each of them exactly.</summary>
    public int? Patients { get; init; }

    /// <summary>Gets the main group of patients, and then each held-out one; empty without totals.</summary>
    [JsonInclude]
    internal ImmutableArray<GroupFindings> Groups { get; init; } = [];

    /// <summary>Gets the ratios of the main group, and then those of each held-out one; empty without totals.</summary>
    [JsonInclude]
    internal ImmutableArray<EffectFindings> Effects { get; init; } = [];

    /// <summary>Gets the patients of each hospital.</summary>
    [JsonInclude]
    internal HospitalPatients ByHospital { get; init; } = new();

    /// <summary>Gets what happened.</summary>
    [JsonInclude]
    internal StudyCourse Course { get; init; } = new();

    /// <summary>Gets what was withheld to clear this record for the public; null if it was not cleared.</summary>
    [JsonInclude]
    internal Clearance? Clearance { get; init; }

    /// <summary>Gets the figures of every arm and model.</summary>
    [JsonInclude]
    [JsonRequired]
    [JsonPropertyName("comparisons")]
    internal ModelFigures AllFigures { get; init; } = new(Study: "", ProtocolSha256: "", Metric: "");

    /// <summary>Gets <see cref="Together"/> where pages show it; null in the study of one cohort.</summary>
    internal ReportAnswer? ShownTogether => IsLocal && Figures.All(figure => figure.Kind != FigureKind.MinusOwnModels) ? null : Together;

    /// <summary>Reads the findings in a results folder. In one of 0.3.0 or earlier, the comparisons give the main ones.</summary>
    internal static ReportFindings Read(string folder, StudyProtocol protocol)
    {
        var path = Path.Combine(folder, FileName);
        if (!File.Exists(path) && File.Exists(Path.Combine(folder, ComparisonsImport.FileName)))
            return ComparisonsImport.ReadFindings(folder, protocol);
        return ResultsFile.Read<ReportFindings>(path);
    }

    /// <summary>Reads the findings for whoever has the data: of a local study, those of the members.</summary>
    internal static ReportFindings ReadOwn(string folder, StudyProtocol protocol) => ReadOwn(folder, Read(folder, protocol));

    /// <inheritdoc cref="ReadOwn(string, StudyProtocol)"/>
    /// <param name="shown">What the folder has in <c>findings.json</c>.</param>
    internal static ReportFindings ReadOwn(string folder, ReportFindings shown)
    {
        var path = Path.Combine(folder, FileAudiences.MembersFindings);
        return shown.IsLocal && File.Exists(path) ? ResultsFile.Read<ReportFindings>(path) : shown;
    }

    internal EffectFindings EffectsOf(PatientGroup group) => Effects.First(effects => effects.Group == group);

    /// <summary>Finds the report's first figure that is about training hospitals alone; null if it has none.</summary>
    internal ReportedFigure? FindFigureOfTrainingHospitals(StudyProtocol protocol)
    {
        var external = protocol.Sites.Where(site => site.Role == SiteRole.External).Select(site => site.Id.Value).ToList();
        return Figures
            .Where(figure => figure.Kind is FigureKind.Overall or FigureKind.WithinHospitals or FigureKind.MeanOfHospitals)
            .FirstOrDefault(figure => figure.Value is not null && !external.Intersect(figure.Sites ?? []).Any());
    }
}

/// <param name="HasMembersReport">Whether members get a report with more figures.</param>
/// <param name="HidesCounts">Whether counts are withheld because they are too close to those of an earlier study.</param>
internal sealed record Clearance(bool HasMembersReport, bool HidesCounts);

/// <summary>The patients of a group, counted with noise.</summary>
/// <param name="Tested">Those of the analysed patients who were tested.</param>
/// <param name="IsExact">Whether the analysed patients are counted without noise, as in a cross-validation.</param>
/// <param name="CountNoise">The standard deviation of the noise on each other count.</param>
internal sealed record FlowCounts(
    int Hospitals, double Analysed, int Tested, bool IsExact, ImmutableArray<ExcludedCount> Excluded, double CountNoise)
{
    /// <summary>Gets whether all exclusions are null, whatever their size, because this retraining would describe a few.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWithheld { get; init; }

    /// <summary>Gets the number of slides of each use; null if the study does not count them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableSortedDictionary<SlideUse, double?>? Slides { get; init; }

    /// <summary>Gets the slides that were corrected by hand; null if the study does not count them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CorrectedSlides? Corrections { get; init; }
}

/// <summary>Counts corrected slides. An exact count below the smallest cell is null.</summary>
internal sealed record CorrectedSlides(double? Excluded, double? Outlined);

/// <param name="Patients">Null for an exact count below the smallest cell.</param>
internal sealed record ExcludedCount(string Reason, double? Patients);
