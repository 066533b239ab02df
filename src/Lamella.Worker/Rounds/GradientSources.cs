namespace Lamella.Worker;

/// <summary>Makes sources of a regression's summed gradients, in the unit of the fits, and wraps any source in noise.</summary>
internal static class GradientSources
{
    public static GradientSource Exact(this RegressionGradient patients, FitPlan fits, int count) =>
        (state, _) => Array.ConvertAll(patients.At(state.Weights, 0).Gradient, mean => mean * count / fits.Unit);

    /// <param name="weightsOf">Gets the weight of each patient in a fit. A fit that has ended gets no gradient.</param>
    public static GradientSource Weighted(this RegressionGradient patients, FitPlan fits, Func<int, double[]> weightsOf) =>
        (state, _) => [.. Enumerable.Range(0, fits.Count).SelectMany(fit => state.Stopped[fit] != 0 ? new double[fits.Size]
            : patients.SumWeighted(state.Weights.AsSpan(fit * fits.Size, fits.Size), weightsOf(fit))).Select(sum => sum / fits.Unit)];

    public static GradientSource Clipped(this RegressionGradient patients, FitPlan fits, PrivacySpec guarantee) =>
        (state, _) => patients.SumClipped(state.Weights, fits.Unit, guarantee.Cuts);

    /// <param name="open">Opens the draws of a round.</param>
    public static GradientSource WithNoise(this GradientSource source, double deviation, Func<int, RandomStream> open) =>
        (state, round) =>
        {
            var noise = open(round);
            return Array.ConvertAll(source(state, round), sum => sum + (deviation * noise.NextGaussian()));
        };
}
