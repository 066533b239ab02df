namespace Lamella.Federation;

/// <summary>
/// The patients of a local study with their predictions, and the plain sums that its small regressions need. Nothing is masked, and no
/// hospital adds noise.
/// </summary>
/// <param name="Groups">The sums of each group, with its patients.</param>
internal sealed record LocalTally(ImmutableArray<TallyTotal> Totals, TalliedHospital Hospital,
    ImmutableDictionary<PatientGroup, TallyTotals> Groups) : StudyTally(Totals, Summed: 0, [Hospital], External: [])
{
    public override bool IsJoint => true;

    public static LocalTally Take(StudyProtocol model, IReadOnlyDictionary<PatientGroup, TalliedPatients> groups)
    {
        var all = new List<TallyTotal>();
        var byGroup = new Dictionary<PatientGroup, TallyTotals>();
        foreach (var (group, patients) in groups)
        {
            var totals = Sum(model.Plan.Methods[0].Tally!, patients);
            byGroup[group] = Open(totals, patients);
            all.AddRange(totals.Select(total => total with { Name = HeldOutTallies.PrefixOf(group) + total.Name }));
        }

        var hospital = new TalliedHospital(model.Sites[0].Id, groups[PatientGroup.Development].Scored.Count, Totals: []);
        return new LocalTally([.. all], hospital, byGroup.ToImmutableDictionary())
        {
            Further = [.. model.Plan.Groups.Further.Select(group => new GroupMembers(group, Summed: 0, [hospital]))],
        };
    }

    protected override TalliedFigures ReadFigures(StudyProtocol model, PatientGroup group) => new LocalFigures(model, this, group).Read();

    private static TallyTotals Open(ImmutableArray<TallyTotal> totals, TalliedPatients patients) =>
        new(totals, noiseFactor: 0) { Patients = patients };

    /// <summary>Every group gets the tallies of the training patients, without those that only protect small groups.</summary>
    private static ImmutableArray<TallyTotal> Sum(TallyPlan plan, TalliedPatients patients)
    {
        var totals = ImmutableArray<TallyTotal>.Empty;
        var declared = plan.All.Where(tally => tally is { Group: PatientGroup.Development, IsVote: false });
        foreach (var tally in declared.Where(tally => tally.IsSent(isExact: false, isPrimary: true)))
        {
            var isDefined = patients.Scored.Count > 0 && (patients.AllFinite || !tally.IsAboutModel);
            var cells = isDefined ? tally.Sum(patients, Open(totals, patients)) : new double[tally.Cells];
            totals = totals.Add(new TallyTotal(tally.Name, [.. cells]));
        }

        return totals;
    }
}
