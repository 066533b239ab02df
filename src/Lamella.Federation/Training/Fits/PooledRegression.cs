namespace Lamella.Federation;

/// <summary>Fits a regression in one place, by the steps of L-BFGS that a coordinator takes on gradients without masks.</summary>
/// <param name="first">The weights to start from.</param>
/// <param name="evaluations">The number of gradients at which the fit ends, converged or not.</param>
internal sealed class PooledRegression(LbfgsSpec spec, ModelShape shape, float[] first, int evaluations)
    : FitPlan(shape, fits: 1, outcome: null, extra: 0, new Lbfgs(spec).ServerStateVectors)
{
    /// <summary>Largest change of a weight at which a fit has ended; float32 has no finer steps near 1.</summary>
    private const float Tolerance = 1e-7f;

    /// <summary>The gradient at which a fit without an optimum ends, as for patients who all have one outcome.</summary>
    private const double MinSlope = 1e-20;

    private readonly Lbfgs optimiser = new(spec);

    private protected override float[] GetFirstWeights(ulong seed) => first;

    private protected override bool TryStep(Span<float> current, SummedGradient gradient, Memory<float>[] remembered)
    {
        if (gradient.Round > 1 && Array.TrueForAll(gradient.Sums, slope => Math.Abs(slope) < MinSlope))
            return false;
        var next = new float[Size];
        optimiser.Apply(current, Array.ConvertAll(gradient.Sums, slope => -slope), [], remembered, next);
        if (gradient.Round == evaluations || next.Zip(current.ToArray()).All(w => Math.Abs(w.First - w.Second) < Tolerance))
            return false;
        next.CopyTo(current);
        return true;
    }
}
