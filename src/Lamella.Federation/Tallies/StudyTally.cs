using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>All that a ledger has about the tally of a model. Reports read nothing else for their figures over all hospitals.</summary>
/// <param name="Summed">The number of main hospitals that added noise to masked totals; 0 on one computer.</param>
/// <param name="Hospitals">Those whose patients are in the totals, each with the training patients that it signed.</param>
internal record StudyTally(ImmutableArray<TallyTotal> Totals, int Summed, ImmutableArray<TalliedHospital> Hospitals)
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

    /// <summary>Gets the plain sums of each group whose patients are on this computer, with these patients.</summary>
    [JsonIgnore]
    public ImmutableDictionary<PatientGroup, TallyTotals> AtHand { get; init; } = [];

    /// <summary>Gets whether a rule has made its model the primary one during the tally (<see cref="PrimaryChoice"/>).</summary>
    [JsonIgnore]
    public bool IsChosen { get; init; }

    /// <summary>Reads the tally of a run; null if it has none, or has not finished.</summary>
    public static StudyTally? Read(StudyState study, RunState run)
    {
        if (!run.IsScorable || !study.Plan[run.Run.Strategy].IsTallied(run.Run))
            return null;
        return TallyRules.HasEnded(study, run) ? ReadSoFar(study, run) : null;
    }

    /// <summary>Reads the masked totals of the rounds that a run has finished.</summary>
    public static StudyTally ReadSoFar(StudyState study, RunState run)
    {
        var main = ReadMembers(study, run, study.Plan.Groups.Main);
        return new StudyTally(run.Masks!.Tally, main.Summed, main.Hospitals)
        {
            Further = [.. study.Plan.Groups.Further.Select(group => ReadMembers(study, run, group))],
            IsChosen = run.Masks.Primary == run.Run.Strategy,
        };
    }

    /// <summary>Gets the figures of the main group.</summary>
    public TalliedFigures GetFigures(StudyProtocol model) => ReadFigures(model, model.Plan.Groups.Main);

    /// <summary>Gets the figures of each further group.</summary>
    public IEnumerable<TalliedFigures> ListFurtherFigures(StudyProtocol model)
    {
        foreach (var (group, summed, hospitals) in Further)
            yield return (this with { Summed = summed, Hospitals = hospitals, Further = [] }).ReadFigures(model, group);
    }

    private TalliedFigures ReadFigures(StudyProtocol model, PatientGroup group)
    {
        if (AtHand.ContainsKey(group))
            return new LocalFigures(model, this, group).Read();
        return model.Plan.Methods[0].Tally!.ReadFigures(this, group);
    }

    private static GroupMembers ReadMembers(StudyState study, RunState run, PatientGroup group)
    {
        var sites = study.Plan.Groups.ListSites(group);
        var tallied = run.Masks!.Tallied.Where(sites.Contains);
        var hospitals = tallied.Select(site => new TalliedHospital(site, run.Samples.GetValueOrDefault(site)));
        return new GroupMembers(group, run.Masks.Summed.Count(sites.Contains), [.. hospitals]);
    }
}

internal sealed record TalliedHospital(SiteId Site, long Patients);

/// <param name="Summed">The number of hospitals that added noise to the group's totals.</param>
/// <param name="Hospitals">Those that also allowed their patients in them.</param>
internal sealed record GroupMembers(PatientGroup Group, int Summed, ImmutableArray<TalliedHospital> Hospitals);
