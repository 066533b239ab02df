namespace Lamella.Learning;

/// <summary>Computes the derivatives of Cox's loss with weighted patients.</summary>
internal static class SurvivalSlopes
{
    /// <summary>Gets the derivative of Breslow's loss by each score, where a patient's weight counts in events and in risk sets.</summary>
    public static double[] OfWeightedCox(float[] scores, Outcome[] outcomes, double[] weights)
    {
        var ties = Enumerable.Range(0, scores.Length).Where(p => weights[p] > 0).GroupBy(p => outcomes[p].Time)
            .OrderByDescending(tie => tie.Key).ToList();
        double EventsOf(int patient) => outcomes[patient].Value > 0.5f ? weights[patient] : 0;
        var (atRisk, logRisks) = (new CumulativeLogSum(), new double[ties.Count]);
        for (var tie = 0; tie < ties.Count; tie++)
        {
            foreach (var patient in ties[tie])
                atRisk.Add(scores[patient] + Math.Log(weights[patient]));
            logRisks[tie] = atRisk.Value;
        }

        var (hazard, slopes) = (new CumulativeLogSum(), new double[scores.Length]);
        for (var tie = ties.Count - 1; tie >= 0; tie--)
        {
            if (ties[tie].Sum(EventsOf) is > 0 and var events)
                hazard.Add(Math.Log(events) - logRisks[tie]);
            foreach (var patient in ties[tie])
                slopes[patient] = (weights[patient] * Math.Exp(scores[patient] + hazard.Value)) - EventsOf(patient);
        }

        return slopes;
    }
}
