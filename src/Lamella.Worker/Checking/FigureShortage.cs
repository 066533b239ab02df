namespace Lamella.Worker;

/// <summary>Tells before a study whether a group of patients is too small for a figure from totals with noise.</summary>
internal static class FigureShortage
{
    /// <summary>Says what some tested patients lack, as in "fewer than 35 patients with the event"; null if they suffice.</summary>
    public static string? Find(StudyProtocol protocol, IReadOnlyList<CohortPatient> tested, PatientGroup group)
    {
        var task = protocol.Task;
        var needed = TallyOf(protocol).CountNeeded(group);

        // A C-index needs no censored patients.
        if (task is SurvivalTask)
            return tested.Count(patient => patient.OutcomeValue == 1) < needed ? $"fewer than {needed} patients with the event" : null;

        var outcomes = new ScoredPatients([.. tested.Select(p => p.OutcomeValue)], new float[tested.Count * task.Outputs], task.Outputs);
        return MinimumCell.GetSuppressionReason(task, outcomes, needed);
    }

    /// <summary>Warns of each held-out group that is too small. It skips a group unless all its cohorts are at hand.</summary>
    public static IEnumerable<string> OfHeldOut(StudyProtocol protocol, IReadOnlyList<Cohort> cohorts)
    {
        foreach (var group in protocol.Plan.Groups.HeldOut)
        {
            var sites = protocol.Plan.Groups.ListSites(group);
            var ofGroup = cohorts.IntersectBy(sites, cohort => cohort.Site).ToList();
            if (ofGroup.Count < sites.Length)
                continue;

            var name = group == PatientGroup.TestSet ? "the test set" : "the external validation";
            var tested = ListSummed(protocol, ofGroup);
            if (tested.Count < TallyOf(protocol).MinHeldOutPatients)
                yield return $"The report will have no curves or joint figure for {name}, because its totals would cover "
                    + $"{Readable.Counted(tested.Count, "patient")}; the minimum is {Tally.MinGroup}. Add patients or hospitals to it.";
            else if (Find(protocol, tested, group) is { } shortage)
                yield return $"The figure for {name} may be withheld, because it has {shortage}. Add patients or hospitals to it.";
        }
    }

    private static TallyPlan TallyOf(StudyProtocol protocol) => protocol.Plan.Methods[0].Tally!;

    /// <summary>Lists the held-out patients who enter the totals. Those of a very small hospital need two others to hide them.</summary>
    private static List<CohortPatient> ListSummed(StudyProtocol protocol, List<Cohort> cohorts)
    {
        var hospitals = cohorts.Select(cohort => cohort.Train.IsEmpty ? cohort.Test : cohort.HeldOut).Where(own => !own.IsEmpty).ToList();
        var needed = TallyOf(protocol).CountNeededAtHospital(hospitals.Count);
        hospitals.RemoveAll(own => own.Length < needed);
        return [.. hospitals.SelectMany(own => own)];
    }
}
