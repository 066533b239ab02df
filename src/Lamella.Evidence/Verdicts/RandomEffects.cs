using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>
/// The mean of an estimate over hospitals that truly differ (random effects). The spread between hospitals is fitted by restricted maximum
/// likelihood; the interval is that of Hartung and Knapp 2001, never narrower than without their factor.
/// </summary>
/// <param name="Mean">The mean over such hospitals.</param>
/// <param name="Low">Lower end of its 95 % interval.</param>
/// <param name="High">Upper end.</param>
internal sealed record RandomEffects(double Mean, double Low, double High)
{
    /// <summary>Combines the estimates of two or more hospitals.</summary>
    public static RandomEffects Of(IReadOnlyList<(double Value, double Variance)> hospitals)
    {
        var (mean, weights) = Weigh(hospitals, EstimateTauSquared(hospitals));

        // Hartung and Knapp scale the usual variance, 1 / sum(w), by the weighted mean square of the hospitals around the mean.
        var freedom = hospitals.Count - 1;
        var meanSquare = weights.Zip(hospitals, (w, h) => w * Math.Pow(h.Value - mean, 2)).Sum() / freedom;
        var variance = Math.Max(1, meanSquare) / weights.Sum();
        var margin = StudentT.InvCDF(0, 1, freedom, 0.975) * Math.Sqrt(variance);
        return new RandomEffects(mean, mean - margin, mean + margin);
    }

    /// <summary>Gets the weights <c>w = 1 / (variance + tau^2)</c>, and the weighted mean.</summary>
    /// <param name="tauSquared">The variance between the true values of hospitals.</param>
    internal static (double Mean, double[] Weights) Weigh(IReadOnlyList<(double Value, double Variance)> hospitals, double tauSquared)
    {
        var weights = hospitals.Select(h => 1 / (h.Variance + tauSquared)).ToArray();
        var mean = weights.Zip(hospitals, (w, h) => w * h.Value).Sum() / weights.Sum();
        return (mean, weights);
    }

    /// <summary>Iterates the REML equation <c>tau^2 = sum(w^2 ((value - mean)^2 - variance)) / sum(w^2) + 1 / sum(w)</c>.</summary>
    private static double EstimateTauSquared(IReadOnlyList<(double Value, double Variance)> hospitals)
    {
        const int MaxSteps = 100_000;
        const double Tolerance = 1e-14;
        var tauSquared = Math.Pow(Spread.Of(hospitals.Select(h => (double?)h.Value)).Deviation!.Value, 2);
        for (var step = 0; step < MaxSteps; step++)
        {
            var (mean, weights) = Weigh(hospitals, tauSquared);
            var excess = weights.Zip(hospitals, (w, h) => w * w * (Math.Pow(h.Value - mean, 2) - h.Variance)).Sum();
            var next = Math.Max(0, (excess / weights.Sum(w => w * w)) + (1 / weights.Sum()));
            if (Math.Abs(next - tauSquared) <= Tolerance)
                return next;
            tauSquared = next;
        }

        return tauSquared;
    }
}
