namespace Lamella.Federation;

/// <summary>
/// Fits a linear head to convergence: L-BFGS (Liu and Nocedal 1989) on the gradient over all patients of all sites, which is the weighted
/// mean of the sites' own. A round is one evaluation. Instead of a line search, a step that went too far along its direction is followed by
/// a secant step back. The server state has the last base model, its gradient, and the pairs of changes, the newest first.
/// </summary>
/// <param name="pairs">The pairs that are remembered.</param>
/// <param name="minChange">The smallest change of the slope along a step that tells curvature, and not noise.</param>
internal sealed class Lbfgs(LbfgsSpec spec, int pairs = 10, double minChange = 0) : IFederatedStrategy
{
    private const int LastModel = 0, LastGradient = 1, Changes = 2;

    /// <summary>Share of the slope that may be left with the other sign before a step counts as too long.</summary>
    private const double Overshoot = 0.5;

    /// <summary>Length of the first step; later ones follow from the curvature.</summary>
    private const double FirstStep = 0.1;

    public StrategySpec Spec => spec;

    public bool SendsGradient => true;

    public int ServerStateVectors => Changes + (2 * pairs);

    public void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanDelta, ReadOnlySpan<double> controlChange,
        ReadOnlySpan<Memory<float>> state, Span<float> next)
    {
        var gradient = new double[model.Length];
        for (var i = 0; i < gradient.Length; i++)
            gradient[i] = -meanDelta[i];
        var isStart = !state[LastGradient].Span.ContainsAnyExcept(0f) && model.ContainsAnyExcept(0f);
        var direction = isStart ? [] : Direction(model, gradient, state);
        var lastModel = state[LastModel].Span;
        var lastGradient = state[LastGradient].Span;
        for (var i = 0; i < next.Length; i++)
        {
            // From no effect at all, whatever the seed's first weights were: the same patients then reveal no more under other seeds.
            next[i] = isStart ? 0 : (float)(model[i] + direction[i]);
            if (isStart)
                continue;
            lastModel[i] = model[i];
            lastGradient[i] = (float)gradient[i];
        }
    }

    private double[] Direction(ReadOnlySpan<float> model, double[] gradient, ReadOnlySpan<Memory<float>> state)
    {
        var size = gradient.Length;
        if (!state[LastGradient].Span.ContainsAnyExcept(0f))
            return Downhill(gradient);

        var (step, change) = (new double[size], new double[size]);
        Span<float> lastModel = state[LastModel].Span, lastGradient = state[LastGradient].Span;
        var before = 0.0;
        for (var i = 0; i < size; i++)
        {
            step[i] = (double)model[i] - lastModel[i];
            change[i] = gradient[i] - lastGradient[i];
            before += step[i] * lastGradient[i];
        }

        var curvature = Dot(step, change);
        var isFirstPair = !state[Changes].Span.ContainsAnyExcept(0f);
        if (curvature > (isFirstPair ? 0 : minChange * Math.Sqrt(Dot(step, step))))
            Push(state, step, change);
        else if (isFirstPair)
            return Downhill(gradient);
        var after = Dot(step, gradient);
        return curvature > 0 && after > -Overshoot * before
            ? Array.ConvertAll(step, s => -s * after / curvature)
            : Newton(gradient, state);
    }

    private static double[] Downhill(double[] gradient)
    {
        var length = Math.Sqrt(Dot(gradient, gradient));
        return Array.ConvertAll(gradient, g => length == 0 ? 0 : -FirstStep * g / length);
    }

    private void Push(ReadOnlySpan<Memory<float>> state, double[] step, double[] change)
    {
        for (var pair = pairs - 1; pair > 0; pair--)
        {
            state[Changes + (2 * (pair - 1))].CopyTo(state[Changes + (2 * pair)]);
            state[Changes + (2 * (pair - 1)) + 1].CopyTo(state[Changes + (2 * pair) + 1]);
        }

        var newestStep = state[Changes].Span;
        var newestChange = state[Changes + 1].Span;
        for (var i = 0; i < step.Length; i++)
        {
            newestStep[i] = (float)step[i];
            newestChange[i] = (float)change[i];
        }
    }

    /// <summary>The two loops of Nocedal 1980: minus the inverse Hessian, as the pairs know it, times the gradient.</summary>
    private double[] Newton(double[] gradient, ReadOnlySpan<Memory<float>> state)
    {
        var direction = (double[])gradient.Clone();
        var (shares, curvatures) = (new double[pairs], new double[pairs]);
        for (var pair = 0; pair < pairs; pair++)
        {
            Span<float> step = state[Changes + (2 * pair)].Span, change = state[Changes + (2 * pair) + 1].Span;
            curvatures[pair] = Dot(step, change);
            if (curvatures[pair] <= 0)
                break;
            shares[pair] = Dot(step, direction) / curvatures[pair];
            Add(direction, change, -shares[pair]);
        }

        var newest = state[Changes + 1].Span;
        var scale = curvatures[0] / Dot(newest, newest);
        for (var i = 0; i < direction.Length; i++)
            direction[i] *= scale;
        for (var pair = pairs - 1; pair >= 0; pair--)
        {
            if (curvatures[pair] <= 0)
                continue;
            var share = Dot(state[Changes + (2 * pair) + 1].Span, direction) / curvatures[pair];
            Add(direction, state[Changes + (2 * pair)].Span, shares[pair] - share);
        }

        return Array.ConvertAll(direction, d => -d);
    }

    private static void Add(double[] sum, ReadOnlySpan<float> values, double weight)
    {
        for (var i = 0; i < sum.Length; i++)
            sum[i] += weight * values[i];
    }

    /// <summary>Adds in order, unlike <see cref="Vectors.Dot"/>: every site repeats the step, and must get the same bits.</summary>
    private static double Dot(double[] first, double[] second)
    {
        var sum = 0.0;
        for (var i = 0; i < first.Length; i++)
            sum += first[i] * second[i];
        return sum;
    }

    private static double Dot(ReadOnlySpan<float> first, ReadOnlySpan<float> second)
    {
        var sum = 0.0;
        for (var i = 0; i < first.Length; i++)
            sum += (double)first[i] * second[i];
        return sum;
    }

    private static double Dot(ReadOnlySpan<float> first, double[] second)
    {
        var sum = 0.0;
        for (var i = 0; i < first.Length; i++)
            sum += first[i] * second[i];
        return sum;
    }
}
