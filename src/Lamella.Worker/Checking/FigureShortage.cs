namespace Lamella.Worker;

/// <summary>Tells before a study whether a group of patients is too small for a figure from totals with noise.</summary>
internal static class FigureShortage
{
    /// <summary>
    /// A figure needs the minimum cell plus one standard deviation of a count's noise, and that noise can also lower the count. These
    /// margins are rough, in patients. Differential privacy has more noise.
    /// </summary>
    private const int UsualMargin = 8, PrivateMargin = 25;

    /// <summary>Events are counted in five intervals of time, so the noise on their number has a standard deviation of about 8.</summary>
    private const int EventMargin = 30;

    /// <summary>Says what some tested patients lack, as in "fewer than 35 patients with the event"; null if they suffice.</summary>
    public static string? Find(StudyProtocol protocol, IReadOnlyList<CohortPatient> tested, PatientGroup group)
    {
        var task = protocol.Task;
        var needed = CountNeeded(protocol, group);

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
            if (tested.Count < Tally.MinGroup && !protocol.Plan.CoversAll)
                yield return $"The report will have no curves or joint figure for {name}, because its totals would cover "
                    + $"{Readable.Counted(tested.Count, "patient")}; the minimum is {Tally.MinGroup}. Add patients or hospitals to it.";
            else if (Find(protocol, tested, group) is { } shortage)
                yield return $"The figure for {name} may be withheld, because it has {shortage}. Add patients or hospitals to it.";
        }
    }

    private static int CountNeeded(StudyProtocol protocol, PatientGroup group)
    {
        if (protocol.Plan.Methods is [PrivateRegression method])
            return method.Tally!.Private!.CountNeeded(group);
        var margin = protocol.Plan.CoversTests ? PrivateMargin : UsualMargin;
        if (protocol.Task is SurvivalTask)
            margin = EventMargin;

        // Each of two hospitals adds the full noise, which doubles its variance.
        if (protocol.Plan.HasFullTally && protocol.Plan.Groups.ListSites(group).Length == 2)
            margin = (int)(Math.Sqrt(2) * margin);
        return protocol.Reporting.MinimumCell + margin;
    }

    /// <summary>Lists the held-out patients who enter the totals. Those of a very small hospital need two others to hide them.</summary>
    private static List<CohortPatient> ListSummed(StudyProtocol protocol, List<Cohort> cohorts)
    {
        var hospitals = cohorts.Select(cohort => cohort.Train.IsEmpty ? cohort.Test : cohort.HeldOut).Where(own => !own.IsEmpty).ToList();
        if (hospitals.Count < SecureAggregationSpec.UsualMinSites && !protocol.Plan.CoversAll)
            hospitals.RemoveAll(own => own.Length < protocol.Reporting.MinimumCell);
        return [.. hospitals.SelectMany(own => own)];
    }
}
