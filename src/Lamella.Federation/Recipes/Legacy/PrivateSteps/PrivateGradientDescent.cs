namespace Lamella.Federation;

/// <summary>
/// Trains with differential privacy: gradient descent with momentum on noisy sums of clipped gradients. The model is the mean of the second
/// half of the steps. A survival model has one further parameter for each interval: the baseline of a discrete-time hazard.
/// A <see cref="PrivateScale"/> takes the first steps, and the last values of the fit.
/// </summary>
internal sealed class PrivateGradientDescent(PrivateGradient method)
    : FitPlan(method, (method.Guarantee.Cuts?.Length + 1 ?? 0) + (method.Scale?.Size ?? 0), 2)
{
    private const double Rate = 1, Momentum = 0.5, Decay = 0.01;
    private const int Averaged = PrivacySpec.Steps / 2;

    /// <summary>The usual share of a rounded-up number of patients that exist.</summary>
    private const double RoundedShare = 0.7;

    /// <summary>The logit of the hazard at the start.</summary>
    private const float FirstBaseline = -2.5f;

    private readonly ParameterManifest manifest = method.Shape.Manifest;
    private readonly bool isRegression = method.IsRegression;
    private readonly int biases = method.Shape.Outputs;
    private readonly PrivateScale? scale = method.Scale;

    /// <summary>Gets the number of values that gradients move: the model's, and the baselines.</summary>
    private int Learned => Size - (scale?.Size ?? 0);

    private protected override float[] GetFirstWeights(ulong seed)
    {
        var first = isRegression ? new float[manifest.TotalCount] : manifest.InitialWeights(seed);
        if (isRegression && Outcome?.Typical is { } typical)
            first[^1] = (float)typical;
        return [.. first, .. Enumerable.Repeat(FirstBaseline, Learned - first.Length), .. new float[Size - Learned]];
    }

    private protected override bool TryStep(Span<float> current, SummedGradient gradient, Memory<float>[] remembered)
    {
        if (scale is not null && gradient.Round <= PrivateScale.Steps)
        {
            scale.Update(current, gradient.Sums, gradient.Round, RoundedShare * gradient.Patients);
            return true;
        }

        Span<float> velocity = remembered[0].Span, mean = remembered[1].Span;
        var (decaying, unit) = isRegression ? (manifest.TotalCount - biases, Unit) : (Size, 1);
        for (var i = 0; i < Learned; i++)
        {
            var slope = (unit * gradient.Sums[i] / (RoundedShare * gradient.Patients)) + (i < decaying ? Decay * current[i] : 0);
            velocity[i] = (float)((Momentum * velocity[i]) + slope);
            current[i] -= (float)(Rate * velocity[i]);
            if (gradient.Round > PrivacySpec.Steps - Averaged)
                mean[i] += current[i] / Averaged;
        }

        if (gradient.Round == PrivacySpec.Steps)
        {
            mean[..Learned].CopyTo(current);
            scale?.Unscale(current, biases);
        }

        return true;
    }
}
