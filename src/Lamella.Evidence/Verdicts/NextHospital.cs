using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>
/// The performance to expect in a hospital that did not take part. Few hospitals cannot show how much hospitals differ, so their spread
/// has a published prior: log-normal, from 469 models of cardiovascular prognosis (van Leeuwen et al. 2025, doi 10.1002/sim.70011).
/// </summary>
/// <param name="Mean">The expected value.</param>
/// <param name="Low">Lower end of the 95 % prediction interval.</param>
/// <param name="High">Upper end.</param>
public sealed record NextHospital(double Mean, double Low, double High)
{
    /// <summary>Mean and standard deviation of the logarithm of the spread between hospitals.</summary>
    public const double PriorMean = -2.936, PriorDeviation = 0.268;

    private const int Points = 81;

    /// <summary>Predicts from each hospital's AUC (or C-index) and its variance.</summary>
    public static NextHospital Of(IReadOnlyList<(double Value, double Variance)> hospitals)
    {
        var parts = new (double Weight, double Mean, double Deviation)[Points];
        for (var i = 0; i < Points; i++)
        {
            var z = -4 + (8.0 * i / (Points - 1));
            var spread = Math.Exp(2 * (PriorMean + (z * PriorDeviation)));
            var weights = hospitals.Select(h => 1 / (h.Variance + spread)).ToArray();
            var total = weights.Sum();
            var mean = weights.Zip(hospitals, (w, h) => w * h.Value).Sum() / total;
            var log = (-z * z / 2) + (weights.Sum(Math.Log) / 2) - (Math.Log(total) / 2)
                - (weights.Zip(hospitals, (w, h) => w * (h.Value - mean) * (h.Value - mean)).Sum() / 2);
            parts[i] = (log, mean, Math.Sqrt((1 / total) + spread));
        }

        var greatest = parts.Max(p => p.Weight);
        var sum = parts.Sum(p => Math.Exp(p.Weight - greatest));
        parts = Array.ConvertAll(parts, p => (Math.Exp(p.Weight - greatest) / sum, p.Mean, p.Deviation));
        return new NextHospital(parts.Sum(p => p.Weight * p.Mean), Math.Max(0, Quantile(parts, 0.025)),
            Math.Min(1, Quantile(parts, 0.975)));
    }

    private static double Quantile((double Weight, double Mean, double Deviation)[] parts, double share)
    {
        var (low, high) = (-10.0, 10.0);
        while (high - low > 1e-9)
        {
            var middle = (low + high) / 2;
            if (parts.Sum(p => p.Weight * Normal.CDF(p.Mean, p.Deviation, middle)) < share)
                low = middle;
            else
                high = middle;
        }

        return (low + high) / 2;
    }
}
