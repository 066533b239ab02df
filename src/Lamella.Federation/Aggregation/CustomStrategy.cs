namespace Lamella.Federation;

/// <summary>Runs a program's own strategy. One that was read from a ledger has no code, and only serves to lay out the rounds.</summary>
/// <param name="scale">The factor on all weights, which leaves their mean as it is.</param>
internal sealed class CustomStrategy(CustomStrategySpec spec, double scale = 1) : IFederatedStrategy
{
    public StrategySpec Spec => spec;

    public int ServerStateVectors => Math.Max(0, spec.Code?.StateVectors ?? 0);

    /// <summary>
    /// Creates the strategy with weights that add up to the number of patients, as those of FedAvg do. Masked sums have a fixed point, so
    /// they would round tiny weights away and refuse huge ones.
    /// </summary>
    /// <param name="patients">The training patients of each hospital.</param>
    /// <exception cref="LamellaException">A weight is negative, or not finite.</exception>
    public static CustomStrategy ScaleFor(CustomStrategySpec spec, IReadOnlyCollection<long> patients)
    {
        var sum = patients.Sum(new CustomStrategy(spec).Weigh);
        return new CustomStrategy(spec, sum > 0 ? patients.Sum() / sum : 1);
    }

    public double Weigh(long patients)
    {
        var weight = spec.Code!.Weigh(patients);
        if (double.IsFinite(weight) && weight >= 0)
            return weight * scale;
        throw new LamellaException(ErrorCodes.TrainingDiverged, $"The strategy gave the weight {weight} for {patients} patients.",
            "The strategy is your own, so check its code: Weigh must return a finite number of 0 or more.");
    }

    public void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanDelta, ReadOnlySpan<double> controlChange,
        ReadOnlySpan<Memory<float>> state, Span<float> next)
    {
        // A weight that the strategy forgets then fails the run.
        next.Fill(float.NaN);
        spec.Code!.Apply(model, meanDelta, state, next);
    }
}
