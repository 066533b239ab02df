namespace Lamella.Worker;

/// <summary>
/// Tries to tell a regression's training patients from others, and to read their outcomes. Each fifth of the patients is held out in turn,
/// so everybody is scored as a member and as an outsider. Better attacks may find more.
/// </summary>
internal static class MembershipAttack
{
    public static MembershipRisk Measure(AuditedRegression regression)
    {
        // Without masks the coordinator has the sums of each hospital.
        var (sums, outcomes) = (new MemberScores(), new OutcomeGuesses());
        foreach (var summed in regression.Method.Plan.Sum.IsMasked ? [regression]
            : regression.Hospitals.Select(patients => regression with { Hospitals = [patients] }))
            SumsAttack.Create(summed).AddScores(sums, outcomes);
        var risk = new MembershipRisk(regression.PatientCount, null, null)
        {
            Outcomes = outcomes.ToRiskAboveChance(regression.Method.Model.Task.Outputs),
            RawOutcomes = outcomes.ToRisk(),
        };
        if (regression.PatientCount < MembershipRisk.MinPatients)
            return risk;
        return WeightFindings.AddTo(risk, sums.GetPercentFound(), () => RegressionWeightsAttack.Run(regression));
    }
}
