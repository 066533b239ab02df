namespace Lamella.Federation;

/// <summary>
/// Fits regressions by L-BFGS on masked sums. With noise, a fit ends when its gradient is hardly longer than the noise, or so short that
/// the penalised loss cannot fall by more than one half for a thousand patients: further gradients would only average the noise away.
/// </summary>
/// <param name="noise">The standard deviation of the noise on each sum.</param>
internal sealed class MaskedRegression(TrainingMethod method, double noise)
    : FitPlan(method, 0, new Lbfgs(method.Regression!, Pairs).ServerStateVectors)
{
    /// <summary>The length of a gradient at which a fit ends, as a multiple of the noise's expected length.</summary>
    private const double StopFactor = 2;

    /// <summary>More pairs than without masks make up for those that noise spoils.</summary>
    private const int Pairs = 20;

    /// <summary>The change of a slope that tells curvature, as a multiple of the noise: four standard deviations of a difference.</summary>
    private const double MinChange = 5.7;

    private readonly Lbfgs optimiser = new(method.Regression!, Pairs, MinChange * noise);
    private readonly double ridge = method.Regression!.RidgeFor(method.Shape);
    private readonly ImmutableArray<string> columns = CovariateLayout.Columns(method.Model);
    private readonly int width = method.Shape.Blocks[0].In.Width, outputs = method.Shape.Outputs;

    /// <summary>Cox's loss does not depend on the bias, whose gradient would be noise alone.</summary>
    private readonly bool hasBias = method.Model.Task is not SurvivalTask;

    private protected override float[] GetFirstWeights(ulong seed) => [.. new float[Size - 1], (float)(Outcome?.Typical ?? 0)];

    private protected override bool TryStep(Span<float> current, SummedGradient gradient, Memory<float>[] remembered)
    {
        var dropped = gradient.Dropped.Select(name => width - columns.Length + columns.IndexOf(name)).ToHashSet();
        var (descent, squares, free) = (new double[Size], 0.0, 0);
        for (var i = 0; i < Size; i++)
        {
            var isBias = i >= outputs * width;
            if (isBias ? !hasBias : dropped.Contains(i % width))
                continue;
            descent[i] = -gradient.Sums[i] - (isBias ? 0 : ridge * current[i] / Unit);
            (squares, free) = (squares + (descent[i] * descent[i]), free + 1);
        }

        var negligible = ridge * Math.Max(1, gradient.Patients / 1000.0);
        if (noise > 0 && squares <= Math.Max(StopFactor * StopFactor * noise * noise * free, negligible))
            return false;

        // In the outcome's own numbers, first steps would be too short to tell curvature from noise.
        var start = GetFirstWeights(0);
        optimiser.Apply([.. current.ToArray().Select((weight, i) => (float)((weight - start[i]) / Unit))], descent, [], remembered,
            current);
        for (var i = 0; i < Size; i++)
            current[i] = (float)(start[i] + (current[i] * Unit));
        return true;
    }
}
