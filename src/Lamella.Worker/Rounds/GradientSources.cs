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

    /// <summary>Sums the fits of a <see cref="RidgeChoice"/>: each one's gradient, then its losses on the folds that it lacks.</summary>
    public static GradientSource InRing(this RegressionGradient gradient, FitPlan fits, int folds, IReadOnlyList<Example> patients,
        Func<Example, double> weightOf) => (state, _) =>
    {
        var sums = new double[fits.Count * fits.Size];
        double[] Select(Func<int?, bool> isIn) => [.. patients.Select(p => isIn(p.Fold) ? weightOf(p) : 0)];
        foreach (var fit in Enumerable.Range(0, fits.Count).Where(fit => state.Stopped[fit] == 0))
        {
            var (first, second) = RidgeChoice.GetLeftOut(fit, folds);
            var scores = gradient.Score(state.Weights.AsSpan(fit * fits.Size, fits.Size));
            double[] own = [.. gradient.SumWeightedAt(scores, Select(fold => fold != first && fold != second)),
                gradient.SumLosses(scores, Select(fold => fold == first)) / fits.Unit,
                gradient.SumLosses(scores, Select(fold => fold == second)) / fits.Unit];
            for (var i = 0; i < own.Length; i++)
                sums[(fit * fits.Size) + i] = own[i] / fits.Unit;
        }

        return sums;
    };

    /// <summary>Sums the patients' clipped gradients, or their votes in the steps that estimate the scale; never both.</summary>
    public static GradientSource Clipped(this RegressionGradient patients, FitPlan fits, PrivateGradient method) => (state, round) =>
    {
        var cuts = method.Guarantee.Cuts;
        if (method.Scale is not { } scale)
            return patients.SumClipped(state.Weights, fits.Unit, cuts);

        var sums = new double[fits.Size];
        if (round <= PrivateScale.Steps)
        {
            for (var patient = 0; patient < patients.PatientCount; patient++)
                scale.AddVotes(patients.GetRow(patient).Span, state.Weights, sums);
            return sums;
        }

        var scaled = patients.Standardise(scale.Read(state.Weights));
        scaled.SumClipped(state.Weights.AsSpan(..^scale.Size), fits.Unit, cuts).CopyTo(sums, 0);
        return sums;
    };

    /// <param name="open">Opens the draws of a round.</param>
    public static GradientSource WithNoise(this GradientSource source, double deviation, Func<int, RandomStream> open) =>
        (state, round) =>
        {
            var noise = open(round);
            return Array.ConvertAll(source(state, round), sum => sum + (deviation * noise.NextGaussian()));
        };
}
