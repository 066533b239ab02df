namespace Lamella.Evidence;

/// <summary>
/// Calculates a decision curve from counts by range of predicted probability. The net benefit is curved in the threshold, so the counts
/// are interpolated within a range, and the benefit is calculated for each per cent.
/// </summary>
internal static class BenefitCurve
{
    /// <summary>Gets the thresholds of every decision curve. At 0, everybody is treated.</summary>
    public static IEnumerable<double> Thresholds => Enumerable.Range(0, 100).Select(percent => percent / 100.0);

    public static IEnumerable<PlotPoint> Calculate(IReadOnlyList<ProbabilityRange> ranges, double patients)
    {
        foreach (var threshold in Thresholds)
        {
            var truePositives = ranges.Sum(range => range.Positives * range.GetShareFrom(threshold));
            var falsePositives = ranges.Sum(range => range.Negatives * range.GetShareFrom(threshold));
            yield return new PlotPoint(threshold, TalliedRates.GetNetBenefit(truePositives, falsePositives, patients, threshold));
        }
    }

    public static double ToProbability(double logit) => 1 / (1 + Math.Exp(-logit));
}

/// <summary>The patients whose predicted probability lies between two borders.</summary>
/// <param name="Predictions">The sum of their probabilities.</param>
internal readonly record struct ProbabilityRange(double Start, double End, double Positives, double Negatives, double Predictions)
{
    /// <summary>
    /// Gets the share of them who are treated from a threshold. They are taken to lie evenly around their mean, as widely as the borders
    /// allow. So the lowest and the highest range do not reach to 0 and 1, where nobody is.
    /// </summary>
    public double GetShareFrom(double threshold)
    {
        if (threshold <= Start)
            return 1;
        if (threshold >= End)
            return 0;

        // Noise can give an empty range any count and any sum.
        var patients = Positives + Negatives;
        var mean = patients >= 1 ? Math.Clamp(Predictions / patients, Start, End) : (Start + End) / 2;
        var reach = Math.Min(mean - Start, End - mean);
        if (reach == 0)
            return threshold <= mean ? 1 : 0;
        return Math.Clamp((mean + reach - threshold) / (2 * reach), 0, 1);
    }
}
