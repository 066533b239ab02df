namespace Lamella.Worker;

/// <summary>Tells before a study whether a group of patients is too small for a figure from totals.</summary>
internal static class FigureShortage
{
    /// <summary>Says what some tested patients lack, as in "fewer than 35 patients with the event"; null if they suffice.</summary>
    /// <param name="hospitals">The tested patients of each hospital.</param>
    public static string? Find(StudyProtocol protocol, List<ImmutableArray<CohortPatient>> hospitals, PatientGroup group)
    {
        var task = protocol.Task;
        var tested = hospitals.SelectMany(own => own).ToList();
        var needed = protocol.Plan.Groups.Exact.Contains(group) ? protocol.Reporting.MinimumCell : 0;

        // A C-index needs no censored patients.
        if (task is SurvivalTask)
            return tested.Count(patient => patient.OutcomeValue == 1) < needed ? $"fewer than {needed} patients with the event" : null;

        var outcomes = new ScoredPatients([.. tested.Select(p => p.OutcomeValue)], new float[tested.Count * task.Outputs], task.Outputs);
        return MinimumCell.GetSuppressionReason(task, outcomes, needed);
    }

    public static string NameOf(PatientGroup group) => group switch
    {
        PatientGroup.Development => "the training patients",
        PatientGroup.TestSet => "the test set",
        _ => "the external validation",
    };

    /// <summary>Selects a hospital's patients of a group that it belongs to.</summary>
    public static ImmutableArray<CohortPatient> Select(Cohort cohort, PatientGroup group) =>
        group == PatientGroup.Development || cohort.Train.IsEmpty ? cohort.Test : cohort.HeldOut;

    /// <summary>Warns of each held-out group that is too small. It skips a group unless all its cohorts are at hand.</summary>
    public static IEnumerable<string> OfHeldOut(StudyProtocol protocol, IReadOnlyList<Cohort> cohorts)
    {
        foreach (var group in protocol.Plan.Groups.HeldOut.Intersect(protocol.Plan.Groups.Exact))
        {
            var sites = protocol.Plan.Groups.ListSites(group);
            var ofGroup = cohorts.IntersectBy(sites, cohort => cohort.Site).ToList();
            if (ofGroup.Count < sites.Length)
                continue;

            var name = NameOf(group);
            var hospitals = ListSummed(protocol, ofGroup, group);
            var tested = hospitals.Sum(own => own.Length);
            if (tested < Tally.MinGroup)
                yield return $"The report will have no curves or joint figure for {name}, because its totals would cover "
                    + $"{Readable.Counted(tested, "patient")}; the minimum is {Tally.MinGroup}. Add patients or hospitals to it.";
            else if (Find(protocol, hospitals, group) is { } shortage)
                yield return $"The figure for {name} may be withheld, because it has {shortage}. Add patients or hospitals to it.";
        }
    }

    /// <summary>Lists each hospital's patients in a group's totals. Very few held-out ones need two other hospitals to hide them.</summary>
    public static List<ImmutableArray<CohortPatient>> ListSummed(StudyProtocol protocol, IEnumerable<Cohort> cohorts, PatientGroup group)
    {
        var hospitals = cohorts.Select(cohort => Select(cohort, group)).Where(own => !own.IsEmpty).ToList();
        var hidesSmall = group == PatientGroup.Development || hospitals.Count >= SecureAggregationSpec.UsualMinSites;
        return hidesSmall ? hospitals : hospitals.FindAll(own => own.Length >= protocol.Reporting.MinimumCell);
    }
}
