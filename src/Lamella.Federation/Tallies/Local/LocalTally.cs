namespace Lamella.Federation;

/// <summary>
/// The patients of a local study with their predictions, and the plain sums that its small regressions need. Nothing is masked, and no
/// hospital adds noise.
/// </summary>
internal sealed record LocalTally(ImmutableArray<TalliedHospital> Hospitals) : StudyTally(Totals: [], Summed: 0, Hospitals)
{
    public static StudyTally Take(StudyProtocol model, IReadOnlyDictionary<PatientGroup, TalliedPatients> groups)
    {
        ImmutableArray<TalliedHospital> ListHospitals(PatientGroup group) =>
            [.. groups[group].ListStrata().Select(own => new TalliedHospital(own.Site!.Value, own.Scored.Count))];
        StudyTally tally = new LocalTally(ListHospitals(model.Plan.Groups.Main))
        {
            Further = [.. model.Plan.Groups.Further.Select(group => new GroupMembers(group, Summed: 0, ListHospitals(group)))],
        };
        foreach (var (group, patients) in groups)
            tally = AddSums(tally, model, group, patients);
        return tally;
    }

    /// <summary>Gives any tally the patients of a protocol's <see cref="StudyProtocol.AddedCohorts"/>, as its external group.</summary>
    public static StudyTally AddCohorts(StudyTally tally, StudyProtocol model, ImmutableArray<TalliedHospital> cohorts,
        TalliedPatients patients)
    {
        var members = new GroupMembers(PatientGroup.External, Summed: cohorts.Length, cohorts);
        return AddSums(tally with { Further = [members, .. tally.Further] }, model, members.Group, patients);
    }

    /// <summary>Takes the tally of one hospital of a held-out group.</summary>
    public static StudyTally TakeOne(StudyTally tally, StudyProtocol model, PatientGroup group, TalliedPatients patients)
    {
        var hospital = new TalliedHospital(patients.Site!.Value, patients.Scored.Count);
        return AddSums(tally with { Hospitals = [hospital], AtHand = tally.AtHand.Remove(group) }, model, group, patients);
    }

    private static StudyTally AddSums(StudyTally tally, StudyProtocol model, PatientGroup group, TalliedPatients patients)
    {
        var development = tally.AtHand.GetValueOrDefault(PatientGroup.Development) ?? new TallyTotals(tally.Totals);
        TallyTotals Open(ImmutableArray<TallyTotal> sums) =>
            new(sums, noiseFactor: 0) { Patients = patients, Development = group == PatientGroup.Development ? null : development };

        var totals = Sum((MaskedTallyPlan)model.Plan.Methods[0].Tally!, patients, Open);
        var named = totals.Select(total => total with { Name = HeldOutTallies.PrefixOf(group) + total.Name });
        return tally with { Totals = tally.Totals.AddRange(named), AtHand = tally.AtHand.Add(group, Open(totals)) };
    }

    /// <summary>Every group gets the tallies of the main one, without those that only protect small groups.</summary>
    private static ImmutableArray<TallyTotal> Sum(MaskedTallyPlan plan, TalliedPatients patients,
        Func<ImmutableArray<TallyTotal>, TallyTotals> open)
    {
        var totals = ImmutableArray<TallyTotal>.Empty;
        foreach (var tally in plan.ListPlain().Where(tally => tally.IsSent(isExact: false, isPrimary: true)))
        {
            var isDefined = patients.Scored.Count > 0 && (patients.AllFinite || !tally.IsAboutModel);
            var earlier = open(totals);

            // Each stratum adds its sums as a hospital would.
            var cells = new double[tally.Cells];
            foreach (var stratum in isDefined ? patients.ListStrata() : [])
                cells = Vectors.Add(cells, tally.Sum(stratum, earlier));
            totals = totals.Add(new TallyTotal(tally.Name, [.. cells]));
        }

        return totals;
    }
}
