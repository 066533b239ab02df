namespace Lamella.Federation;

/// <summary>Chooses among settings by the losses of patients who took no part in the training.</summary>
internal static class SettingChoice
{
    /// <summary>
    /// Gets each patient's loss: -log of the probability of the observed class, the squared error, or, for an event, -log of the chance
    /// that this patient is the one among all who were at risk (Cox 1972).
    /// </summary>
    /// <param name="patients">Patients scored by one model; of one hospital, for survival.</param>
    public static double[] Losses(TaskSpec task, ScoredPatients patients) => task switch
    {
        SurvivalTask => PartialLikelihood(patients),
        RegressionTask => [.. patients.Scores.Zip(patients.Outcome, (score, value) => ((double)score - value) * ((double)score - value))],
        _ => ProbabilityScores.LogLosses(patients),
    };

    /// <summary>
    /// Gets the first setting that is not worse than the best one by more than the standard error of their difference. Settings are listed
    /// from simple to complex, so that a complex one must earn its place.
    /// </summary>
    /// <param name="losses">The losses of the same patients under each setting; null where the training failed.</param>
    /// <returns>The setting's index; -1 if all failed.</returns>
    public static int Choose(IReadOnlyList<double[]?> losses)
    {
        var best = Enumerable.Range(0, losses.Count).Where(s => losses[s]?.All(double.IsFinite) is true)
            .OrderBy(s => losses[s]!.Sum()).FirstOrDefault(-1);
        for (var setting = 0; setting < best; setting++)
        {
            if (losses[setting] is not { } simpler || !simpler.All(double.IsFinite))
                continue;
            var differences = simpler.Zip(losses[best]!, (s, b) => s - b).ToArray();
            var mean = differences.Average();
            var error = Math.Sqrt(differences.Sum(d => (d - mean) * (d - mean)) / Math.Max(1, differences.Length - 1) / differences.Length);
            if (mean <= error)
                return setting;
        }

        return best;
    }

    private static double[] PartialLikelihood(ScoredPatients patients)
    {
        var losses = new double[patients.Count];
        for (var i = 0; i < losses.Length; i++)
        {
            if (patients.Outcome[i] != 1)
                continue;
            var atRisk = 0.0;
            for (var other = 0; other < losses.Length; other++)
                atRisk += patients.Time[other] >= patients.Time[i] ? Math.Exp((double)patients.Scores[other] - patients.Scores[i]) : 0;
            losses[i] = Math.Log(atRisk);
        }

        return losses;
    }
}
