namespace Lamella.Federation;

/// <summary>
/// A program's own way to combine the hospitals' updates, for simulations (see <see cref="CustomStrategySpec"/>). Hospitals train as for
/// federated averaging. Several runs may call it at once, so it keeps no state of its own.
/// </summary>
public interface ICustomStrategy
{
    /// <summary>Gets the number of vectors that a run keeps for the strategy between rounds. They start at 0.</summary>
    int StateVectors => 0;

    /// <summary>Gets the weight of a hospital in the mean of the updates; the weights are then divided by their sum.</summary>
    /// <param name="patients">Its training patients.</param>
    double Weigh(long patients) => patients;

    /// <summary>Computes the next model. A large model is passed in slices, so each weight must be computed on its own.</summary>
    /// <param name="model">The weights that the hospitals started from.</param>
    /// <param name="meanChange">The weighted mean of their changes.</param>
    /// <param name="state">The same slice of each kept vector, to be changed in place.</param>
    /// <param name="next">Receives the next weights.</param>
    void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanChange, ReadOnlySpan<Memory<float>> state, Span<float> next);
}

/// <summary>Runs a program's own strategy. One that was read from a ledger has no code, and only serves to count rounds.</summary>
internal sealed class CustomStrategy(CustomStrategySpec spec) : IFederatedStrategy
{
    public StrategySpec Spec => spec;

    public int ServerStateVectors => Math.Max(0, spec.Code?.StateVectors ?? 0);

    public double[] Weights(ReadOnlySpan<Contribution> contributions)
    {
        double[] weights = [.. contributions.ToArray().Select(c => spec.Code!.Weigh(c.Samples))];
        var sum = weights.Sum();
        return double.IsFinite(sum) && sum > 0 && weights.Min() >= 0 ? Array.ConvertAll(weights, weight => weight / sum)
            : throw new LamellaException(ErrorCodes.TrainingDiverged, $"The strategy gave the weights {string.Join(", ", weights)}.",
                "Let Weigh return finite numbers of 0 or more, and not 0 for all hospitals.");
    }

    public void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanDelta, ReadOnlySpan<double> controlChange,
        ReadOnlySpan<Memory<float>> state, Span<float> next)
    {
        // A weight that the strategy forgets then fails the run.
        next.Fill(float.NaN);
        spec.Code!.Apply(model, meanDelta, state, next);
    }
}
