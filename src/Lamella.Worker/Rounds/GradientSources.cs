namespace Lamella.Worker;

/// <summary>Makes sources of a regression's summed gradients, in the unit of the fits, and wraps any source in noise.</summary>
internal static class GradientSources
{
    public static GradientSource Exact(this RegressionGradient patients, FitPlan fits, int count) =>
        (state, _) => Array.ConvertAll(patients.At(state.Weights, 0).Gradient, mean => mean * count / fits.Unit);

    /// <param name="weightsOf">Gets the weight of each patient in a fit. A fit that has ended gets no gradient.</param>
    public static GradientSource Weighted(this RegressionGradient patients, FitPlan fits, Func<int, double[]> weightsOf) => (state, _) =>
    {
        var sums = new double[fits.Count * fits.Size];
        foreach (var fit in ListRunning(fits, state))
        {
            var coefficients = state.Weights.AsSpan(fit * fits.Size, fits.Size);
            patients.SumWeighted(coefficients, weightsOf(fit)).CopyTo(sums, fit * fits.Size);
        }

        return Array.ConvertAll(sums, sum => sum / fits.Unit);
    };

    /// <summary>Sums the fits of a <see cref="RidgeChoice"/>: each one's gradient, then its losses on the folds that it lacks.</summary>
    public static GradientSource Nested(this RegressionGradient gradient, FitPlan fits, RidgeChoice choice,
        IReadOnlyList<Example> patients, Func<Example, double> weightOf) => (state, _) =>
    {
        var sums = new double[fits.Count * fits.Size];
        foreach (var fit in ListRunning(fits, state))
        {
            var (first, second) = choice.GetLeftOut(fit);
            var scores = gradient.Score(state.Weights.AsSpan(fit * fits.Size, fits.Size));
            var trainingGradient = gradient.SumWeightedAt(scores, ListWeights(fold => fold != first && fold != second));

            // A squared error has the square of the outcome's unit, so a loss is divided by the unit here and again below.
            var firstLoss = gradient.SumLosses(scores, ListWeights(fold => fold == first)) / fits.Unit;
            var secondLoss = gradient.SumLosses(scores, ListWeights(fold => fold == second)) / fits.Unit;
            double[] ofFit = [.. trainingGradient, firstLoss, secondLoss];
            ofFit.CopyTo(sums, fit * fits.Size);
        }

        return Array.ConvertAll(sums, sum => sum / fits.Unit);

        double[] ListWeights(Func<int?, bool> isIncluded) => [.. patients.Select(p => isIncluded(p.Fold) ? weightOf(p) : 0)];
    };

    /// <param name="open">Opens the draws of a round.</param>
    public static GradientSource WithNoise(this GradientSource source, double deviation, Func<int, RandomStream> open) =>
        (state, round) =>
        {
            var noise = open(round);
            return Array.ConvertAll(source(state, round), sum => sum + (deviation * noise.NextGaussian()));
        };

    private static IEnumerable<int> ListRunning(FitPlan fits, FitState state) =>
        Enumerable.Range(0, fits.Count).Where(fit => state.Stopped[fit] == 0);
}
