namespace Lamella.Federation;

/// <summary>
/// Fits regressions by L-BFGS on masked sums. Under blur a fit ends when its gradient is hardly longer than the jitter: further steps would
/// learn curvature from noise, and further gradients would average the jitter away.
/// </summary>
internal sealed class MaskedRegression(StudyProtocol protocol, LbfgsSpec spec, ModelShape shape)
    : FitPlan(protocol, shape, 0, new Lbfgs(spec).ServerStateVectors)
{
    /// <summary>The length of a gradient at which a fit ends, as a multiple of the jitter's expected length.</summary>
    private const double StopFactor = 2;

    private readonly Lbfgs optimiser = new(spec);
    private readonly double ridge = spec.RidgeFor(shape), jitter = protocol.SecureAggregation!.Blur ? Blur.Jitter : 0;
    private readonly ImmutableArray<string> columns = CovariateLayout.Columns(protocol);
    private readonly int width = shape.Blocks[0].In.Width, outputs = shape.Outputs;

    /// <summary>Cox's loss does not depend on the bias, whose gradient would be jitter alone.</summary>
    private readonly bool hasBias = protocol.Task is not SurvivalTask;

    private protected override float[] GetFirstWeights(ulong seed) => new float[Size];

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

        if (jitter > 0 && Math.Sqrt(squares) <= StopFactor * jitter * Math.Sqrt(free))
            return false;
        optimiser.Apply(current.ToArray(), descent, [], remembered, current);
        return true;
    }
}
