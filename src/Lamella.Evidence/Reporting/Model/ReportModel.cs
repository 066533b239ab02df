namespace Lamella.Evidence;

/// <summary>All data that a report shows. The program that ran the study fills it.</summary>
internal sealed partial record ReportModel
{
    public required StudyProtocol Protocol { get; init; }

    /// <summary>Gets the protocol as declared, if it has other seeds or further models; null if it is the same.</summary>
    public StudyProtocol? DeclaredProtocol { get; init; }

    /// <summary>Gets the results of every run.</summary>
    public required StudyResults Results { get; init; }

    /// <summary>Gets the figures about the model and its rivals.</summary>
    internal ModelFigures Figures { get; init; } = ModelFigures.None;

    /// <summary>Gets the sites and their patient counts; 0 if a deployed site has not reported its count.</summary>
    public required ImmutableArray<SiteSummary> Sites { get; init; }

    /// <summary>Gets the patients of a simulated study; empty in a deployed one, whose patients stay at the sites.</summary>
    public ImmutableArray<StudyPatient> Patients { get; init; } = [];

    /// <summary>Gets mean and standard deviation by which numbers were scaled over all hospitals, by variable; empty if unknown.</summary>
    public ImmutableDictionary<string, (double Mean, double Deviation)> Scales { get; init; } =
        ImmutableDictionary<string, (double Mean, double Deviation)>.Empty;

    /// <summary>Gets how the features of tiles were made; null in a study without slides, and if unknown.</summary>
    public FeatureContract? Features { get; init; }

    /// <summary>Gets each site's contribution to each federated run.</summary>
    public ImmutableArray<SiteParticipation> Participation { get; init; } = [];

    /// <summary>Gets how each federated run ended.</summary>
    public ImmutableArray<RunConclusion> Endings { get; init; } = [];

    /// <summary>Gets the loss by round or pass.</summary>
    public ImmutableArray<LearningCurvePoint> Curves { get; init; } = [];

    /// <summary>Gets the bytes sent over the network; in a simulation, the bytes that would have been sent.</summary>
    public ImmutableArray<ArmTraffic> Traffic { get; init; } = [];

    /// <summary>Gets where and by whom a deployed study was run; null for a simulation.</summary>
    public Deployment? Deployment { get; init; }

    /// <summary>Gets the tissue of decisive tiles at each hospital that has sent it, in site-id order; empty in a simulation.</summary>
    public ImmutableArray<SiteTiles> TileReviews { get; init; } = [];

    /// <summary>Gets whether hospitals can send, or have sent, counts of tiles for this report.</summary>
    internal bool CanAskTissue { get; init; }

    /// <summary>Gets what the pathologists are asked; null if they are not.</summary>
    internal TissueQuestion? TissueQuestion { get; init; }

    /// <summary>Gets the model that <see cref="TileReviews"/> are about, if it is not the one of this report.</summary>
    internal string? ReviewedModel { get; init; }

    /// <summary>Gets the command that repeats a simulated study, or recreates the report of a deployed one.</summary>
    public required string RerunCommand { get; init; }

    /// <summary>Gets the versions, processor and threads, on which the results may depend.</summary>
    public ImmutableArray<EnvironmentFact> Environment { get; init; } = [];

    /// <summary>Gets the hash over tables, maps and bags; null in a deployed study.</summary>
    public string? DataSha256 { get; init; }

    /// <summary>Gets a value indicating whether patients or tiles are generated; if so, the report says it at the top.</summary>
    public bool SyntheticData { get; init; }

    /// <summary>Gets when the report was written, as text; empty to leave it out.</summary>
    public string Written { get; init; } = "";

    /// <summary>Gets the path from the report to the folder with the results of each model.</summary>
    internal string ModelsLink { get; init; } = StudyFiles.ByModelName;

    /// <summary>Gets the clinical columns that masked runs have left out, because too few patients have them.</summary>
    public ImmutableArray<string> DroppedColumns { get; init; } = [];

    /// <summary>Gets the doubts about hospitals' columns that a simulation found, as sentences.</summary>
    internal ImmutableArray<string> Doubts { get; init; } = [];

    /// <summary>Gets the warnings about the ids, the exclusions and the bags of a simulation.</summary>
    internal ImmutableArray<string> InventoryWarnings { get; init; } = [];

    /// <summary>Gets the traits of slides that go together with the outcome in a simulation, apart from the number of tiles.</summary>
    internal ImmutableArray<SlideShortcut> SlideShortcuts { get; init; } = [];

    /// <summary>Gets the error code of each hospital whose last work for the study failed.</summary>
    internal IReadOnlyDictionary<SiteId, string> Failures { get; init; } = ImmutableDictionary<SiteId, string>.Empty;

    /// <summary>Gets the number of attempts between hospitals; 0 in a simulation.</summary>
    public int Attempts { get; init; }

    /// <summary>Gets the totals of the first strategy; null until their last round has ended.</summary>
    internal StudyTally? Tally { get; init; }

    /// <summary>Gets the cohorts that have tested the finished model on the same computer.</summary>
    internal ImmutableArray<TestedCohort> Cohorts { get; init; } = [];

    /// <summary>Gets how many different studies the project of a pilot has run; 0 outside a pilot.</summary>
    internal int TriedStudies { get; init; }

    /// <summary>Gets whether a simulated validation knew the slides that trained its model, and so could leave them out.</summary>
    internal bool IsOverlapChecked { get; init; }

    internal StudySetting Setting => Tally is LocalTally ? Protocol.Setting.OnOneComputer : Protocol.Setting;

    /// <summary>Gets what stands behind the figures: a ledger, or a simulation.</summary>
    internal ReportBasis Basis => Deployment is { } ledger ? new SignedBasis(ledger) : Setting.GetUnsignedBasis(this);

    /// <summary>Gets what the study's public files and passports must leave out.</summary>
    internal Withholding ToWithhold { get; init; } = Withholding.None;

    /// <summary>Gets what this report leaves out; null unless it is a <see cref="PublicReport"/>.</summary>
    internal Withholding? Withheld { get; init; }

    /// <summary>Gets the texts about what was done. A local study does less than its protocol asks of hospitals.</summary>
    internal RecipeTexts Texts => Setting.GetTexts(Protocol);

    /// <summary>Gets the model on clinical data alone, if this one reads slides and both have totals about the same patients.</summary>
    internal ReportModel? Clinical { get; init; }

    /// <summary>Gets whether the totals have arrived, and have any patients. Without them, a study has a status, but no report.</summary>
    internal bool HasTotals => Tally is { Hospitals.IsEmpty: false };

    /// <summary>Gets the table of the patients of all hospitals, from a masked sum; empty without one.</summary>
    public ImmutableArray<TableRowSummary> SummedPatients { get; init; } = [];

    internal bool HidesSize(SiteId site) => Withheld?.Sizes.Contains(site) is true;

    /// <inheritdoc cref="Withholding.DescribeSize"/>
    internal string DescribeSize(int patients) => (Withheld ?? Withholding.None).DescribeSize(patients);

    /// <summary>Reads what follows from the totals; null unless <see cref="HasTotals"/>.</summary>
    internal TalliedFigures? ReadTotals() => HasTotals ? Tally!.GetFigures(Protocol) : null;

    /// <summary>Reads the totals of the main group, and then those of each further one.</summary>
    internal List<TalliedFigures> ListGroups() => ReadTotals() is { } main ? [main, .. Tally!.ListFurtherFigures(Protocol)] : [];
}
