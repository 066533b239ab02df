namespace Lamella.Coordinator;

/// <summary>Turns the masked sum of a network's updates into the strategy's weighted mean. Each site has weighted its own update.</summary>
internal sealed class MaskedMean
{
    private readonly MaskedSum sum;
    private readonly double[] delta, control;
    private readonly double scale;
    private readonly long total;
    private long first;

    /// <param name="total">The number of values of the model.</param>
    /// <param name="patients">The training patients of each site in the sum.</param>
    /// <exception cref="LamellaException">No site has a weight.</exception>
    public MaskedMean(MaskedSum sum, IFederatedStrategy strategy, long total, IEnumerable<long> patients)
    {
        this.sum = sum;
        this.total = total;
        delta = new double[Math.Min(ModelAggregator.SliceLength, total)];
        control = strategy.HasControl ? new double[delta.Length] : [];
        var weights = patients.Select(strategy.Weigh).Where(weight => weight > 0).ToList();
        if (weights.Count == 0)
            throw new LamellaException(ErrorCodes.TrainingDiverged, "The strategy gave all hospitals the weight 0.",
                "Let Weigh return more than 0 for at least one hospital.");

        // This is 1 / (sum of the weights). The order of the divisions decides the last bit, and so the hash of every model.
        var share = weights[0] / weights.Sum();
        scale = share / weights[0];
    }

    /// <summary>Gets the next slice of the mean delta, and of the control if there is one; valid until the next call.</summary>
    public (ReadOnlyMemory<double> Delta, ReadOnlyMemory<double> Control) Next(int count)
    {
        var next = (Read(delta, count, first), Read(control, Math.Min(count, control.Length), total + first));
        first += count;
        return next;
    }

    private ReadOnlyMemory<double> Read(double[] values, int count, long from)
    {
        sum.Read(values.AsSpan(0, count), from);
        for (var i = 0; i < count; i++)
            values[i] *= scale;
        return values.AsMemory(0, count);
    }
}
