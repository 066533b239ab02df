using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>A mean over patients with its 95 % interval (Student's t).</summary>
/// <param name="Low">Lower end; null with fewer than two patients.</param>
/// <param name="High">Upper end.</param>
internal sealed record MeanInterval(double Mean, double? Low, double? High)
{
    /// <returns>Null without a value.</returns>
    public static MeanInterval? Create(double? value, double? low, double? high) => value is null ? null : new(value.Value, low, high);

    /// <summary>Gives the estimate of a metric its interval.</summary>
    public static MeanInterval OfMetric(Estimate figure) =>
        new(figure.Value, figure.GetMetricInterval().Low, figure.GetMetricInterval().High);

    /// <summary>Gives an estimate its interval.</summary>
    public static MeanInterval Of(Estimate figure) => new(figure.Value, figure.GetInterval().Low, figure.GetInterval().High);

    /// <summary>Averages values; null without any.</summary>
    public static MeanInterval? Of(IReadOnlyCollection<double> values)
    {
        var spread = Spread.Of(values.Select(v => (double?)v));
        if (spread.Mean is not { } mean)
            return null;
        var half = spread.Deviation is { } deviation
            ? StudentT.InvCDF(0, 1, values.Count - 1, 0.975) * deviation / Math.Sqrt(values.Count) : (double?)null;
        return new MeanInterval(mean, mean - half, mean + half);
    }

    /// <summary>
    /// Gets one margin of the interval of a mean of k independent estimates from their margins on that side:
    /// <c>sqrt(sum(margin^2)) / k</c> (Zou and Donner 2008).
    /// </summary>
    internal static double CombineMargins(double[] margins) => Math.Sqrt(margins.Sum(margin => Math.Pow(margin, 2))) / margins.Length;

    /// <summary>Cuts the interval to the values that a metric can have.</summary>
    public MeanInterval Within(string metric)
    {
        var (least, greatest) = MetricNames.Range(metric);
        return this with { Low = Low < least ? least : Low, High = High > greatest ? greatest : High };
    }
}
