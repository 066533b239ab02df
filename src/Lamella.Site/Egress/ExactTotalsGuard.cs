namespace Lamella.Site;

/// <summary>Compares a study's totals with the hospital's register: for the steward, at the vote, and before each exact round.</summary>
/// <param name="describe">Describes the study's cohort under a key for pseudonyms.</param>
internal sealed class ExactTotalsGuard(
    ReleaseRegister register, FederationState view, StudyState study, SiteId site, Func<byte[], Task<CohortDescription>> describe)
{
    private readonly ExactRecords records = register.ReadTotals();
    private readonly ImmutableArray<PatientGroup> groups = ExactRules.ListGroups(study.Protocol, site);

    private byte[] Key => field ??= register.NameKey;

    /// <summary>Adds the register's objections to the order of a vote, or books the exact totals that a later order asks for.</summary>
    /// <exception cref="LamellaException">The hospital no longer agrees (<see cref="ErrorCodes.AttemptEnded"/>).</exception>
    public async Task<ExactOrder> DecideAsync(ExactOrder order, RunState run)
    {
        if (groups.IsEmpty)
            return order;

        // Another attempt has other ranges of scores, and two ranges can differ by one patient.
        var earlier = records.Released.Where(release => release.Study == NameOf(study) && release.Attempt != study.Attempt!.Number);
        order = order with { Tabled = [.. earlier.Where(release => release.Model is not null).Select(release => release.Patients.Group)] };
        if (run.Masks!.TallyRounds == 0)
            return order.Consents ? order with { Exposed = ListExposed(await DescribeAsync(run)) } : order;

        var exact = groups.RemoveAll(group => !ExactRules.SendsExact(run, group));
        if (exact.IsEmpty)
            return order;
        if (!order.Consents)
            throw SiteMasks.Ended(study, "its approval does not allow exact totals");

        // The register names the model from the round on in which its table of outcomes leaves.
        var model = order.IsPrimary && run.Masks.TallyRounds > ExactTallies.PrimaryRound ? run.Run.Strategy : null;
        var asked = (await DescribeAsync(run)).ConvertAll(release => release with { Model = model });

        // Since the vote, another study may have released totals, or a hospital that joined may have turned out to be small.
        var refused = ListExposed(asked).Intersect(exact).Select(group => new RefusedGroup(NameOf(study), group)).ToList();
        if (refused.Count > 0)
        {
            register.Record(records with { Refused = [.. records.Refused.Union(refused)] });
            throw SiteMasks.Ended(study, "exact totals would differ from earlier ones by a few patients");
        }

        Book(asked.Where(release => exact.Contains(release.Patients.Group)));
        return order;
    }

    /// <summary>Finds what the earlier exact totals mean for the study.</summary>
    public async Task<EarlierTotals> ForecastAsync()
    {
        if (records.Released.IsEmpty)
            return new EarlierTotals([], [], HasLostRecords());

        var asked = await DescribeAsync(run: null);
        var patients = asked.SelectMany(release => release.Patients.Names).ToHashSet();
        var overlapping = records.Released.Where(release => release.Study != NameOf(study) && patients.Overlaps(release.Patients.Names));
        var tooClose = ReleaseComparer.ListConflicts(asked, records.Released).Select(conflict => conflict.Study);
        return new EarlierTotals([.. overlapping.Select(release => release.Name).Distinct()], [.. tooClose.Distinct()], HasLostRecords());
    }

    private ImmutableArray<PatientGroup> ListExposed(List<ExactRelease> asked)
    {
        // A program's own executor may stamp no patients.
        if (HasLostRecords() || !asked.Select(release => release.Patients.Group).SequenceEqual(groups))
            return groups;

        var conflicts = ReleaseComparer.ListConflicts(asked, records.Released).Select(conflict => conflict.Group);
        return [.. conflicts.Union(groups.Where(group => records.Refused.Contains(new RefusedGroup(NameOf(study), group))))];
    }

    /// <summary>Gets whether the ledger has exact totals that the register lacks, because the folder is new or was restored.</summary>
    private bool HasLostRecords()
    {
        var counted = view.Runs.Values.Where(run => run.Masks?.CountedExactly.Contains(site) is true);
        return counted.Select(run => NameOf(view.StudyOf(run.Run))).Except(records.Released.Select(release => release.Study)).Any();
    }

    private void Book(IEnumerable<ExactRelease> asked)
    {
        var released = records.Released;
        foreach (var release in asked)
        {
            var booked = released.FirstOrDefault(release.IsSameTally);
            if (booked is null || (booked.Model is null && release.Model is not null))
                released = released.RemoveAll(release.IsSameTally).Add(release);
        }

        if (released != records.Released)
            register.Record(records with { Released = released });
    }

    private async Task<List<ExactRelease>> DescribeAsync(RunState? run)
    {
        var protocol = study.Protocol;
        var stamped = (await describe(Key)).Groups ?? [];
        return [.. stamped.Select(patients => new ExactRelease(NameOf(study), protocol.Study, study.Attempt?.Number ?? 0,
            ExactBins.GetSmallestCell(protocol), patients, ExactRules.ListHospitals(study, run, patients.Group)))];
    }

    private string NameOf(StudyState any) => PatientPseudonym.Of(Key, any.Study);
}
