namespace Lamella.Federation;

/// <summary>Net benefit of decisions by a model (Vickers and Elkin 2006, Med Decis Making 26:565).</summary>
internal static class DecisionCurve
{
    /// <summary>
    /// Gets the net benefit for each patient when those at or above a threshold are treated: true positives minus false positives, these
    /// weighted by the odds of the threshold.
    /// </summary>
    /// <param name="outcome">1 for positive patients.</param>
    /// <param name="threshold">Above 0 and below 1.</param>
    public static double NetBenefit(ReadOnlySpan<float> probabilities, ReadOnlySpan<float> outcome, double threshold)
    {
        double truePositives = 0, falsePositives = 0;
        for (var i = 0; i < outcome.Length; i++)
        {
            if (probabilities[i] < (float)threshold)
                continue;
            truePositives += outcome[i];
            falsePositives += 1 - outcome[i];
        }

        return (truePositives - (falsePositives * threshold / (1 - threshold))) / outcome.Length;
    }
}
