namespace Lamella.Worker;

/// <summary>
/// Tries to tell a regression's training patients from others, and to read their outcomes. Each fifth of the patients is held out in turn,
/// so everybody is scored as a member and as an outsider. Better attacks may find more.
/// </summary>
internal static class MembershipAttack
{
    public static MembershipRisk Measure(AuditedRegression regression)
    {
        var sums = new MemberScores();
        var outcomes = new OutcomeGuesses();
        SumsAttack.Create(regression).AddScores(sums, outcomes);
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
