namespace Lamella.Evidence;

/// <summary>Chooses the evaluator of each group of patients. Nothing else asks which one applies.</summary>
internal static class Evaluators
{
    /// <summary>Evaluates the main group, and then each further one.</summary>
    public static List<IEvaluator> Evaluate(this StudyTally tally, StudyProtocol model)
    {
        var main = Choose(model, model.Plan.Groups.Main, tally, training: null);
        List<IEvaluator> groups = [main];
        foreach (var (group, summed, hospitals) in tally.Further)
            groups.Add(Choose(model, group, tally with { Summed = summed, Hospitals = hospitals, Further = [] }, main));
        return groups;
    }

    /// <summary>Gets the estimates of the main group, and then those of each further one.</summary>
    public static IEnumerable<GroupEstimates> ListFigures(this StudyTally tally, StudyProtocol model) =>
        tally.Evaluate(model).Select(group => group.Estimates);

    /// <param name="training">The main group; null for that one itself.</param>
    private static IEvaluator Choose(StudyProtocol model, PatientGroup group, StudyTally tally, IEvaluator? training)
    {
        var plan = model.Plan.Methods[0].Tally!;
        var risks = group == PatientGroup.Development ? null : plan.Effects.RiskGroups;
        var fixedCuts = risks?.FixCuts(training?.Division?.Cuts, training?.Estimates.Rescaling);
        if (tally.AtHand.TryGetValue(group, out var patients))
            return new PatientEvaluator(model, group, tally, patients, fixedCuts);

        // The variances of the hospitals' noise add up.
        var all = new TallyTotals(tally.Totals, Math.Sqrt(tally.Summed) * plan.GetNoiseFactor(tally.Summed, group));
        if (plan.FindPrivate(group) is { } sums)
            return new PrivateEvaluator(new GroupEstimates(model, group, tally, PrivateTally.Select(all, group)), sums);

        var empty = new GroupEstimates(model, group, tally, all.Below(HeldOutTallies.PrefixOf(group)));
        return model.HasRetiredTotals ? StoredTotals.Open(empty, fixedCuts) : new ExactEvaluator(empty, fixedCuts);
    }
}
