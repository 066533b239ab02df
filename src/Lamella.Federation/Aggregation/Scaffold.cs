namespace Lamella.Federation;

/// <summary>
/// Karimireddy et al. 2020, "SCAFFOLD: Stochastic controlled averaging for federated learning", Algorithm 1. At the site the gradient
/// becomes g + c - c_k, and c_k+ is the mean of the round's gradients g. Under plain descent that equals the paper's option II,
/// c_k - c + (x - y)/(K eta). Unlike that formula, it also holds under Adam, and for weights with steps of their own size.
/// The server computes x + eta_g sum of w_k (y_k - x) and c + sum of w_k (c_k+ - c_k), because every site of an attempt takes part in
/// every round. Server state 0 is c.
/// </summary>
internal sealed class Scaffold(ScaffoldSpec spec) : IFederatedStrategy
{
    public StrategySpec Spec => spec;

    public bool HasControl => true;

    public int ServerStateVectors => 1;

    public LocalCorrection Correct(ReadOnlyMemory<float> model, ReadOnlySpan<float> serverControl, ReadOnlySpan<float> siteControl)
    {
        if (spec.HoldControlsAtZero)
            return LocalCorrection.None;
        var correction = new float[serverControl.Length];
        for (var i = 0; i < correction.Length; i++)
            correction[i] = serverControl[i] - siteControl[i];
        return new(0, default, correction);
    }

    public double Weigh(long patients) => spec.Weighting == ScaffoldWeighting.Uniform ? 1 : patients;

    public void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanDelta, ReadOnlySpan<double> controlChange,
        ReadOnlySpan<Memory<float>> state, Span<float> next)
    {
        ServerStep.Add(model, meanDelta, spec.ServerLearningRate, next);
        var control = state[0].Span;
        for (var i = 0; i < control.Length; i++)
            control[i] = (float)(control[i] + controlChange[i]);
    }
}
