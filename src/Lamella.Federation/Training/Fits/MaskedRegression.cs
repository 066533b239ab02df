namespace Lamella.Federation;

/// <summary>
/// Fits regressions by L-BFGS on masked sums. With noise, a fit ends when its gradient is hardly longer than the noise, or so short that
/// the penalised loss cannot fall by more than one half for a thousand patients: further gradients would only average the noise away.
/// </summary>
/// <param name="noise">The standard deviation of the noise on each sum.</param>
/// <param name="extra">The values of a fit after its parameters.</param>
/// <param name="pairs">The steps that L-BFGS remembers.</param>
internal class MaskedRegression(TrainingMethod method, double noise, int extra = 0, int pairs = MaskedRegression.UsualPairs)
    : FitPlan(method, extra, new Lbfgs(method.Regression!, pairs).ServerStateVectors)
{
    /// <summary>The length of a gradient at which a fit ends, as a multiple of the noise's expected length.</summary>
    private const double StopFactor = 2;

    /// <summary>More pairs than without masks make up for those that noise spoils.</summary>
    internal const int UsualPairs = 20;

    /// <summary>The change of a slope that tells curvature, as a multiple of the noise: four standard deviations of a difference.</summary>
    private const double MinChange = 5.7;

    private readonly Lbfgs optimiser = new(method.Regression!, pairs, MinChange * noise);
    private readonly ImmutableArray<string> columns = CovariateLayout.Columns(method.Model);
    private readonly StudyProtocol model = method.Model;
    private readonly double tolerance = method.Regression!.Tolerance ?? 1;
    private readonly int width = method.Shape.Blocks[0].In.Width, outputs = method.Shape.Outputs;

    /// <summary>Cox's loss does not depend on the bias, whose gradient would be noise alone.</summary>
    private readonly bool hasBias = method.Model.Task is not SurvivalTask { Loss: not CoxLoss.Exponential };

    protected int Parameters { get; } = method.Shape.Manifest.TotalCount;

    protected double Ridge { get; } = method.Regression!.RidgeFor(method.Shape);

    /// <summary>Gets whether a fit ends when its gradient is short; otherwise it takes all rounds.</summary>
    protected virtual bool Ends => noise > 0;

    private protected override float[] GetFirstWeights(ulong seed) =>
        [.. new float[Parameters - 1], (float)(Outcome?.Typical ?? 0), .. new float[Size - Parameters]];

    /// <summary>Gets how a fit treats the weights of slides, and those of clinical variables together with the biases.</summary>
    protected virtual (Penalty Slides, Penalty Clinical) GetPenalties(int fit, long patients) =>
        (new(Ridge, Ridge, 1), new(Ridge, Ridge, 1));

    private protected override bool TryStep(Span<float> current, SummedGradient gradient, Memory<float>[] remembered)
    {
        var dropped = gradient.Dropped.Select(name => width - columns.Length + columns.IndexOf(name)).ToHashSet();
        var merged = new MergedCodes(model, gradient.Dropped);
        foreach (var ofOutput in ListClinicalWeights())
            merged.CollectGradients(gradient.Sums.AsSpan(ofOutput));

        var (slides, clinical) = GetPenalties(gradient.Fit, gradient.Patients);
        var (descent, scaled, scales) = (new double[Parameters], new float[Parameters], new double[Parameters]);
        var (start, squares, decrease, free) = (GetFirstWeights(0), 0.0, 0.0, 0);
        for (var i = 0; i < Parameters; i++)
        {
            var isBias = i >= outputs * width;
            var penalty = isBias || i % width >= width - columns.Length ? clinical : slides;

            // In the outcome's own numbers, first steps would be too short to tell curvature from noise.
            (scales[i], scaled[i]) = (penalty.Scale, (float)((current[i] - start[i]) / Unit / penalty.Scale));
            if (isBias ? !hasBias : dropped.Count > 0 && dropped.Contains(i % width))
            {
                // The optimiser must not see the weight that a dropped code copies from others.
                scaled[i] = 0;
                continue;
            }

            var slope = -gradient.Sums[i] - (isBias ? 0 : penalty.Ridge * current[i] / Unit);
            (descent[i], squares, free) = (slope * penalty.Scale, squares + (slope * slope), free + 1);
            decrease += slope * slope / penalty.Curvature;
        }

        var allowedDecrease = tolerance * Math.Max(1, gradient.Patients / 1000.0);
        if (Ends && (squares <= StopFactor * StopFactor * noise * noise * free || decrease <= allowedDecrease))
            return false;
        optimiser.Apply(scaled, descent, [], Array.ConvertAll(remembered, vector => vector[..Parameters]), current[..Parameters]);
        for (var i = 0; i < Parameters; i++)
            current[i] = (float)(start[i] + (current[i] * Unit * scales[i]));
        foreach (var ofOutput in ListClinicalWeights())
            merged.ShareWeights(current[ofOutput]);
        return true;
    }

    /// <summary>Lists where each output's clinical weights are. They follow those of the slides.</summary>
    private IEnumerable<Range> ListClinicalWeights() =>
        Enumerable.Range(1, outputs).Select(row => new Range((row * width) - columns.Length, row * width));

    /// <param name="Ridge">The weight of half the squared weights, beside the sum of the patients' losses.</param>
    /// <param name="Curvature">The least curvature of the penalised loss that a fit assumes when it ends.</param>
    /// <param name="Scale">The unit in which the optimiser sees the weights, so that strong and weak penalties converge alike.</param>
    protected readonly record struct Penalty(double Ridge, double Curvature, double Scale);
}
