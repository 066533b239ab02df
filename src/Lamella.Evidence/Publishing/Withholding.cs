namespace Lamella.Evidence;

/// <summary>
/// What a study's public files and passports leave out, so that they determine no small group (docs/explanations/publishing.md). It is
/// decided once for all models, because a reader can combine their reports.
/// </summary>
internal sealed record Withholding
{
    /// <summary>The same for a small hospital and for the one that hides it, so that the words do not tell them apart.</summary>
    public const string Reason = "to protect a small group";

    public static Withholding None { get; } = new();

    /// <summary>Gets the hospitals without a public figure.</summary>
    public ImmutableHashSet<SiteId> Figures { get; init; } = [];

    /// <summary>Gets the hospitals without public counts of outcomes.</summary>
    public ImmutableHashSet<SiteId> Outcomes { get; init; } = [];

    /// <summary>Gets the hospitals without a public number of patients.</summary>
    public ImmutableHashSet<SiteId> Sizes { get; init; } = [];

    /// <summary>Gets these, and the hospitals whose part of the test set is not public, because one has too few patients in it.</summary>
    public ImmutableHashSet<SiteId> Wholes { get; init; } = [];

    /// <summary>Gets the number of training hospitals whose public size is too small for a model of their own.</summary>
    public int VisiblySmall { get; init; }

    /// <summary>Gets the few patients whom no other hospital hides. The study's size is stated without them.</summary>
    public int UncountedPatients { get; init; }

    /// <summary>Gets the counts of a retraining that are too close to those of an earlier study.</summary>
    public ImmutableHashSet<(PatientGroup Group, CountKey Key)> Counts { get; init; } = [];

    /// <summary>Gets the public shares of the classes in the oldest study that has each group.</summary>
    public ImmutableDictionary<PatientGroup, (double With, double Without)[]> EarlierShares { get; init; } = [];

    /// <summary>Gets whether a retraining's new patients have too few of an outcome for a public comparison of both models.</summary>
    public bool HidesComparison { get; init; }

    /// <summary>Gets whether the calibration at some hospitals of added cohorts, less that of all, would describe a small one.</summary>
    public bool HidesCohortFits { get; init; }

    public bool IsEmpty => Outcomes.IsEmpty && Counts.IsEmpty && UncountedPatients == 0 && !HidesComparison;

    /// <param name="studies">The studies that it retrains, from the oldest, and then the study itself.</param>
    public static Withholding Decide(IReadOnlyList<StudyCounts> studies)
    {
        var decided = new List<Withholding>();
        foreach (var study in studies)
        {
            var withholding = None;
            foreach (var (earlier, ofEarlier) in studies.Zip(decided))
                withholding = new RetrainingRule(study, earlier, ofEarlier).Apply(withholding);
            decided.Add(new HospitalRule(study).Apply(withholding));
        }

        return decided[^1];
    }

    /// <summary>Members and the public get the same intervals, so that a study has one headline and one verdict.</summary>
    public ReportModel AttachTo(ReportModel report)
    {
        var groups = Counts.Where(count => count.Key.Kind == CountKind.Outcomes).Select(count => count.Group);
        var shares = groups.ToImmutableDictionary(group => group, group => EarlierShares.GetValueOrDefault(group, []));
        var training = report.Sites.Where(site => report.Protocol.MainSites.Contains(site.Site)).ToList();
        var hasSmallTestSet = training.Exists(site => ShownCount.IsSmall(site.HeldOutPatients, report.Study.Reporting.MinimumCell));
        var withholding = this with
        {
            Wholes = hasSmallTestSet ? Sizes.Union(training.Select(site => site.Site)) : Sizes,
            VisiblySmall = training.Count(site => site.TrainPatients < TallyRules.MinOwnPatients && !Sizes.Contains(site.Site)),
        };
        return report with { ToWithhold = withholding, Tally = report.Tally is { } tally ? tally with { AssumedShares = shares } : null };
    }

    public Withholding AddFigures(IEnumerable<SiteId> sites) =>
        this with { Figures = Figures.Union(sites), Outcomes = Outcomes.Union(sites) };

    /// <summary>Counts of outcomes add up to the number of patients, and so does a figure that shows them.</summary>
    public Withholding AddSizes(IEnumerable<SiteId> sites, StudyCounts study)
    {
        var result = this with { Sizes = Sizes.Union(sites), Outcomes = Outcomes.Union(sites) };
        return study.FiguresShowOutcomes ? result.AddFigures(sites) : result;
    }

    public bool Hides(PatientGroup group, CountKind kind, string variable = "") => Counts.Contains((group, new CountKey(kind, variable)));

    /// <summary>Gets whether the mean of the hospitals that have a figure would give a withheld one away.</summary>
    public bool HidesMean(StudyProtocol protocol) => Figures.Overlaps(protocol.MainSites);
}
