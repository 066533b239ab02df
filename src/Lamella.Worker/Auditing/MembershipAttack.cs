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
        var risk = new MembershipRisk(regression.PatientCount, null, null) { Outcomes = outcomes.ToRisk() };
        if (regression.PatientCount < MembershipRisk.MinPatients)
            return risk;

        // Whoever has the sums has the model too.
        var fromModel = AttackModel(regression).GetPercentFound();
        return risk with { FromSums = Math.Max(sums.GetPercentFound(), fromModel), FromModel = fromModel };
    }

    /// <summary>Scores patients by how well the fitted model predicts their outcome.</summary>
    private static MemberScores AttackModel(AuditedRegression regression)
    {
        var (scores, parts) = (new MemberScores(), regression.Assign(AuditedRegression.Parts, 0));
        var gradients = regression.Hospitals.Select(regression.GradientOf).ToList();
        for (var heldOut = 0; heldOut < AuditedRegression.Parts; heldOut++)
        {
            var weights = RegressionFit.RunRounds(regression.Method, regression.Select(parts, part => part != heldOut));
            foreach (var (gradient, partOf) in gradients.Zip(parts))
            {
                foreach (var (score, part) in ScoreFit(regression.Model.Task, gradient, weights).Zip(partOf))
                    scores.Add(score, part != heldOut);
            }
        }

        return scores;
    }

    /// <summary>Cox's loss has no term for each patient; there the score says whether the risk points towards the outcome.</summary>
    private static IEnumerable<double> ScoreFit(TaskSpec task, RegressionGradient patients, float[] weights)
    {
        if (task is not SurvivalTask)
            return patients.GetSlopes(weights).Chunk(task.Outputs).Select(slopes => -slopes.Sum(s => s * s));
        var risks = patients.Score(weights);
        var mean = risks.Average();
        return patients.GetSlopes(new float[weights.Length]).Zip(risks, (slope, risk) => slope * (mean - risk));
    }
}
