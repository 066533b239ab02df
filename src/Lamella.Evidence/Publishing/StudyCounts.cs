namespace Lamella.Evidence;

/// <summary>The counts that a reader could take from a study's files if they left nothing out.</summary>
/// <param name="FiguresShowOutcomes">Whether a hospital's figure depends on its counts of outcomes by a known formula.</param>
internal sealed record StudyCounts(int SmallestCell, bool FiguresShowOutcomes, ImmutableArray<GroupCounts> Groups)
{
    public HospitalCounts? Find(SiteId site) => Groups.SelectMany(group => group.Hospitals).FirstOrDefault(one => one.Site == site);
}

/// <param name="Patients">The patients in the group's totals.</param>
/// <param name="Hospitals">The hospitals whose own figure is about patients of this group.</param>
internal sealed record GroupCounts(PatientGroup Group, int Patients, ImmutableArray<HospitalCounts> Hospitals)
{
    /// <inheritdoc cref="GroupEstimates.UnhiddenPatients"/>
    public int UnhiddenPatients { get; init; }

    /// <summary>Gets the patients of each outcome; null if no file has them.</summary>
    public int[]? Outcomes { get; init; }

    /// <summary>Gets the other counts; empty if the totals have noise.</summary>
    public ImmutableDictionary<CountKey, int[]> Exact { get; init; } = [];

    /// <summary>Gets the sizes of the classes behind the group's interval, as shares of its patients; null without an interval.</summary>
    public (double With, double Without)[]? Shares { get; init; }
}

/// <param name="Outcomes">The range that its figures or its row leave for each outcome; empty if they say nothing.</param>
internal sealed record HospitalCounts(SiteId Site, int Patients, bool HasFigure, ImmutableArray<ShownCount> Outcomes)
{
    /// <summary>Gets whether it has withheld its figure itself. One that has not answered has no figure either.</summary>
    public bool IsSmall { get; init; }

    public bool IsInTotals { get; init; } = true;
}

internal readonly record struct CountKey(CountKind Kind, string Variable = "");

/// <summary>The parts of a group's findings that are withheld together.</summary>
internal enum CountKind
{
    /// <summary>The patients of each outcome, and all curves and rates, which add up to them.</summary>
    Outcomes,

    /// <summary>Excluded patients and slides.</summary>
    Flow,

    /// <summary>A variable's rows in the table of patients.</summary>
    Characteristic,

    /// <summary>Means, deviations and quartiles.</summary>
    Numbers,

    SubgroupSizes,

    /// <summary>For each subgroup of a variable, the patients without and then with the event.</summary>
    SubgroupEvents,

    /// <summary>The patients with complete values in each regression.</summary>
    FitSizes,

    /// <summary>The patients at risk at a time, which the key names.</summary>
    SurvivalCurves,
}
