namespace Lamella.Federation;

/// <summary>Fits a small regression on patients who are at hand, by Newton's method until it has converged.</summary>
internal static class LocalFit
{
    private const int MaxSteps = 25;

    /// <summary>A term that separates the outcomes grows by about 1 in each step. The fit ends before risks would be clipped.</summary>
    private const double MaxCoefficient = 8;

    /// <summary>A term whose last step is longer has no finite coefficient.</summary>
    private const double MaxLastChange = 0.01;

    /// <summary>The ridge keeps a constant term from disturbing the others. Its own variance then exceeds the limit.</summary>
    private const double Ridge = 1e-9, MaxVariance = 1e6;

    /// <param name="derive">Gets the cells of a <see cref="NewtonStep"/> at some coefficients.</param>
    /// <returns>Each coefficient; null for one that the patients do not determine.</returns>
    public static Estimate?[] Run(int width, Func<double[], double[]> derive)
    {
        var estimates = new Estimate?[width];
        var coefficients = new double[width];
        for (var i = 0; i < MaxSteps && coefficients.Max(Math.Abs) < MaxCoefficient; i++)
        {
            var step = new NewtonStep([.. derive(coefficients)], width);
            if (step.Invert(Ridge) is not { } covariance)
                break;

            var changes = step.Solve(covariance);
            var longest = changes.Max(Math.Abs);
            foreach (var (j, change) in changes.Index())
            {
                // A step longer than 1 can overshoot.
                coefficients[j] += change / Math.Max(1, longest);
                var isDetermined = Math.Abs(change) < MaxLastChange && covariance[j][j] < MaxVariance;
                estimates[j] = isDetermined ? new Estimate(coefficients[j], covariance[j][j], NoiseVariance: 0) : null;
            }

            if (longest < Ridge)
                break;
        }

        return estimates;
    }
}
