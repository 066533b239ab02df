using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>The interval that a report prints for a figure which is judged against chance at a stricter level than 95 %.</summary>
internal readonly record struct ShownInterval(Interval Interval, double Level)
{
    /// <summary>
    /// Chooses the 95 % interval, unless it excludes chance and the strict one does not. So whoever compares the printed interval with
    /// chance reaches the strict verdict.
    /// </summary>
    public static ShownInterval Choose(Estimate figure, double chance, double strictLevel)
    {
        bool IncludesChance(Interval interval) => interval.Low <= chance && chance <= interval.High;

        var usual = figure.GetMetricInterval();
        var strict = figure.GetMetricInterval(z: Normal.InvCDF(0, 1, (1 + strictLevel) / 2));
        if (IncludesChance(strict) && !IncludesChance(usual))
            return new ShownInterval(strict, strictLevel);
        return new ShownInterval(usual, ReportFormat.UsualLevel);
    }
}
