namespace Lamella.Bench;

/// <summary>
/// Reads the number of positive patients from an AUC's score interval. Both ends lie equally many standard errors from the AUC, but only
/// under the variance of Hanley and McNeil (1982) for the true sizes of the classes.
/// </summary>
internal static class InvertedInterval
{
    /// <summary>Hospitals sign four decimals. A figure from totals is widened for its noise by less than this.</summary>
    private const double Rounding = 6e-5;

    /// <summary>The square of 1.96. An interval can be wider than the formula gives, but not narrower.</summary>
    private const double MinSquaredDistance = 3.84;

    /// <param name="isPooled">Whether the figures have only three decimals.</param>
    public static List<int> ListPositives(double auc, double low, double high, int patients, bool isPooled = false)
    {
        var rounding = isPooled ? 10 * Rounding : Rounding;
        var possible = new List<int>();
        for (var positives = 1; positives < patients; positives++)
        {
            var below = ListSquaredDistances(auc, low, positives, patients - positives, rounding).ToList();
            var above = ListSquaredDistances(auc, high, positives, patients - positives, rounding).ToList();
            var least = Math.Max(MinSquaredDistance, Math.Max(below.Min(), above.Min()));
            var isAtEdge = high > 1 - (2 * rounding) || low < 2 * rounding;
            if (isAtEdge || least <= Math.Min(below.Max(), above.Max()))
                possible.Add(positives);
        }

        return possible;
    }

    private static IEnumerable<double> ListSquaredDistances(double auc, double end, int m, int n, double rounding)
    {
        foreach (var a in new[] { end - rounding, end + rounding })
        {
            var variance = a * (1 - a) * (1 + ((m - 1) * (1 - a) / (2 - a)) + ((n - 1) * a / (1 + a))) / (m * n);
            yield return Math.Pow(auc - rounding - a, 2) / variance;
            yield return Math.Pow(auc + rounding - a, 2) / variance;
        }
    }
}
