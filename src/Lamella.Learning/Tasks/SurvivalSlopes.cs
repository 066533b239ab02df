namespace Lamella.Learning;

/// <summary>Computes the derivatives of the survival losses that only masked studies use.</summary>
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

    /// <summary>Gets the derivative of a patient's discrete-time loss by the logit of each interval that the patient entered.</summary>
    public static double[] OfIntervals(float score, Outcome outcome, ImmutableArray<double> cuts, ReadOnlySpan<float> baselines)
    {
        var slopes = new double[1 + cuts.Count(cut => cut < outcome.Time)];
        for (var interval = 0; interval < slopes.Length; interval++)
            slopes[interval] = 1 / (1 + Math.Exp(-score - baselines[interval]));
        slopes[^1] -= outcome.Value;
        return slopes;
    }
}
