using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>All that a ledger has about the tally of a model. Reports read nothing else for their figures over all hospitals.</summary>
/// <param name="Summed">The number of main hospitals that added noise to masked totals; 0 on one computer.</param>
/// <param name="Hospitals">Those whose patients are in the totals, each with the training patients that it signed.</param>
internal sealed record StudyTally(ImmutableArray<TallyTotal> Totals, int Summed, ImmutableArray<TalliedHospital> Hospitals)
{
    /// <summary>Gets the held-out groups beside the main one, whose sums are among the <see cref="Totals"/>.</summary>
    public ImmutableArray<GroupMembers> Further { get; init; } = [];

    /// <summary>Gets the clinical model's figure within hospitals on which the study's models agree; see ClinicalBaseline.</summary>
    [JsonIgnore]
    public ImmutableDictionary<PatientGroup, double> ClinicalWithin { get; init; } = [];

    /// <summary>
    /// Gets the shares of the classes that a group's intervals assume, where its own counts of outcomes could be solved from them and must
    /// stay hidden. An empty list stands for equal shares.
    /// </summary>
    [JsonIgnore]
    public ImmutableDictionary<PatientGroup, (double With, double Without)[]> AssumedShares { get; init; } = [];

    /// <summary>Gets the patients of each group that is on this computer. Such a group has no totals.</summary>
    [JsonIgnore]
    public ImmutableDictionary<PatientGroup, TalliedPatients> AtHand { get; init; } = [];

    /// <summary>Gets the figure that the predictions of the external patients give; null unless a simulation has them.</summary>
    [JsonIgnore]
    public PredictedFigure? ExternalFigure { get; init; }

    /// <summary>Gets the tally of a study whose patients are all on this computer.</summary>
    public static StudyTally OfPatients(StudyProtocol model, ImmutableDictionary<PatientGroup, TalliedPatients> groups)
    {
        ImmutableArray<TalliedHospital> ListHospitals(PatientGroup group) =>
            [.. groups[group].ListStrata().Select(own => new TalliedHospital(own.Site!.Value, own.Scored.Count))];
        return new StudyTally(Totals: [], Summed: 0, ListHospitals(model.Plan.Groups.Main))
        {
            Further = [.. model.Plan.Groups.Further.Select(group => new GroupMembers(group, Summed: 0, ListHospitals(group)))],
            AtHand = groups,
        };
    }

    /// <summary>Reads the tally of a run; null if it has none, or has not finished.</summary>
    public static StudyTally? Read(StudyState study, RunState run)
    {
        if (!run.IsScorable || !study.Plan[run.Run.Strategy].IsTallied(run.Run))
            return null;
        if (run.Masks is not { TallyRounds: > 0 } masks)
            return null;

        var main = ReadMembers(study, run, study.Plan.Groups.Main);
        return new StudyTally(masks.Tally, main.Summed, main.Hospitals)
        {
            Further = [.. study.Plan.Groups.Further.Select(group => ReadMembers(study, run, group))],
        };
    }

    /// <summary>Reads the rescaling of a run's model; null for none.</summary>
    public static Rescaling? ReadRescaling(StudyState study, RunState run) =>
        run.Masks is { } masks ? study.Plan[run.Run.Strategy].Tally?.ReadRescaling(new TallyTotals(masks.Tally)) : null;

    /// <summary>Adds the patients of a protocol's <see cref="StudyProtocol.AddedCohorts"/>, as its external group.</summary>
    public StudyTally AddCohorts(ImmutableArray<TalliedHospital> cohorts, TalliedPatients patients) => this with
    {
        Further = [new GroupMembers(PatientGroup.External, Summed: 0, cohorts), .. Further],
        AtHand = AtHand.Add(PatientGroup.External, patients),
    };

    private static GroupMembers ReadMembers(StudyState study, RunState run, PatientGroup group)
    {
        var sites = study.Plan.Groups.ListSites(group);
        var tallied = run.Masks!.Tallied.Where(sites.Contains);
        var hospitals = tallied.Select(site => new TalliedHospital(site, run.Samples.GetValueOrDefault(site)));
        return new GroupMembers(group, run.Masks.Summed.Count(sites.Contains), [.. hospitals]);
    }
}

internal sealed record TalliedHospital(SiteId Site, long Patients);

internal sealed record PredictedFigure(int Patients, double Value);

/// <param name="Summed">The number of hospitals that added noise to the group's totals.</param>
/// <param name="Hospitals">Those that also allowed their patients in them.</param>
internal sealed record GroupMembers(PatientGroup Group, int Summed, ImmutableArray<TalliedHospital> Hospitals);
