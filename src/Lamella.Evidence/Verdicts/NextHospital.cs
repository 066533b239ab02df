using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>
/// The performance to expect in a hospital that did not take part. Few hospitals cannot show how much hospitals differ, so their spread
/// has a published prior: log-normal, from 469 models of cardiovascular prognosis (van Leeuwen et al. 2025, doi 10.1002/sim.70011).
/// </summary>
/// <param name="Mean">The expected value.</param>
/// <param name="Low">Lower end of the 95 % prediction interval.</param>
/// <param name="High">Upper end.</param>
internal sealed record NextHospital(double Mean, double Low, double High)
{
    /// <summary>Mean and standard deviation of the logarithm of the spread between hospitals.</summary>
    public const double PriorMean = -2.936, PriorDeviation = 0.268;

    /// <summary>The prior is integrated on a grid of so many points, within four standard deviations.</summary>
    private const int Points = 81;

    /// <summary>Predicts from each hospital's AUC (or C-index) and its variance, by a Bayesian random-effects meta-analysis.</summary>
    public static NextHospital Of(IReadOnlyList<(double Value, double Variance)> hospitals)
    {
        // The predictive distribution is a mixture of normal ones, weighted by the posterior of tau.
        var grid = Enumerable.Range(0, Points).Select(i => -4 + (8.0 * i / (Points - 1)));
        var components = grid.Select(z => PredictGivenTau(hospitals, z)).ToList();
        var highest = components.Max(component => component.LogPosterior);
        var weights = components.ConvertAll(component => Math.Exp(component.LogPosterior - highest));

        double Average(Func<Component, double> value) => components.Zip(weights, (c, weight) => weight * value(c)).Sum() / weights.Sum();
        double GetCumulative(double x) => Average(component => Normal.CDF(component.Mean, component.Deviation, x));

        var low = Math.Max(0, FindQuantile(GetCumulative, 0.025));
        var high = Math.Min(1, FindQuantile(GetCumulative, 0.975));
        return new NextHospital(Average(component => component.Mean), low, high);
    }

    /// <param name="z">The logarithm of tau, the spread between hospitals, in standard deviations of its prior.</param>
    private static Component PredictGivenTau(IReadOnlyList<(double Value, double Variance)> hospitals, double z)
    {
        var tauSquared = Math.Exp(2 * (PriorMean + (z * PriorDeviation)));
        var weights = hospitals.Select(hospital => 1 / (hospital.Variance + tauSquared)).ToArray();
        var mean = weights.Zip(hospitals, (weight, hospital) => weight * hospital.Value).Sum() / weights.Sum();

        // The likelihood of tau, with a flat prior on the mean integrated out.
        var weightedSquares = weights.Zip(hospitals, (w, h) => w * Math.Pow(h.Value - mean, 2)).Sum();
        var logLikelihood = (weights.Sum(Math.Log) - Math.Log(weights.Sum()) - weightedSquares) / 2;
        var logPrior = -z * z / 2;

        // A new hospital varies by tau around a mean that has the variance 1 / sum(w).
        var deviation = Math.Sqrt((1 / weights.Sum()) + tauSquared);
        return new Component(logPrior + logLikelihood, mean, deviation);
    }

    /// <summary>Inverts a cumulative distribution by bisection.</summary>
    private static double FindQuantile(Func<double, double> getCumulative, double share)
    {
        var low = -10.0;
        var high = 10.0;
        while (high - low > 1e-9)
        {
            var middle = (low + high) / 2;
            if (getCumulative(middle) < share)
                low = middle;
            else
                high = middle;
        }

        return (low + high) / 2;
    }

    private readonly record struct Component(double LogPosterior, double Mean, double Deviation);
}
