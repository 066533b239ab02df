namespace Lamella.Coordinator;

/// <summary>
/// Combines a round's updates into one, slice by slice; it knows nothing of the model. A weighted sum needs one pass. Clipping needs a pass
/// before for norms, Krum one for distances. Krum, median and trimmed mean need a slice of every update at once.
/// </summary>
internal sealed class UpdateSum : IUpdateMean
{
    private readonly IAggregationRule rule;
    private readonly int updates, length;
    private readonly long total;
    private readonly double[] weights, controlWeights, delta, control;
    private readonly ReadAhead reads;

    /// <param name="counted">The updates, in the order of their files.</param>
    /// <param name="population">All sites that could have contributed.</param>
    public UpdateSum(IFederatedStrategy strategy, IAggregationRule rule, AggregationFiles files, IReadOnlyList<CountedUpdate> counted,
        Population population)
    {
        (this.rule, updates, length, total) = (rule, counted.Count, files.SliceLength, files.Count);
        var contributions = counted.Select(u => new Contribution(u.Site, u.Samples, u.Weight)).ToArray();
        controlWeights = strategy.HasControl ? strategy.ControlWeights(contributions, population) : [];
        weights = rule.Weights(strategy.Weights(contributions),
            rule.RequiredMeasures == UpdateMeasures.None ? UpdateGeometry.None : Measure(files));
        (delta, control) = (new double[length], strategy.HasControl ? new double[length] : []);
        reads = new ReadAhead(files.ReadUpdates(), length, ReadAhead.Slices + (rule.IsPerCoordinate ? updates : 0));
    }

    public (ReadOnlyMemory<double> Delta, ReadOnlyMemory<double> Control) Next(int count)
    {
        if (rule.IsPerCoordinate)
            Combine(delta.AsSpan(0, count));
        else
            Sum(count);
        return (delta.AsMemory(0, count), control.AsMemory(0, Math.Min(count, control.Length)));
    }

    public void Dispose() => reads.Dispose();

    private void Sum(int count)
    {
        Array.Clear(delta);
        Array.Clear(control);
        for (var site = 0; site < updates; site++)
        {
            AddNext(delta.AsSpan(0, count), weights[site]);
            if (control.Length > 0)
                AddNext(control.AsSpan(0, count), controlWeights[site]);
        }
    }

    private void Combine(Span<double> combined)
    {
        var values = Enumerable.Range(0, updates).Select(_ => reads.Next()).ToArray();
        rule.Combine(values, combined);
        foreach (var slice in values)
            reads.Return(slice);
    }

    /// <summary>Adds the next slice to a sum. A weight of zero excludes even values that are not finite.</summary>
    private void AddNext(Span<double> sum, double weight)
    {
        var values = reads.Next();
        if (weight != 0)
            WeightedSum.Add(sum, values.AsSpan(0, sum.Length), weight);
        reads.Return(values);
    }

    /// <summary>Measures the updates in the first pass, for rules that need two.</summary>
    private UpdateGeometry Measure(AggregationFiles files)
    {
        var squares = new double[updates];
        var distances = new double[rule.RequiredMeasures == UpdateMeasures.Distances ? updates
            : 0, rule.RequiredMeasures == UpdateMeasures.Distances ? updates : 0];
        var held = rule.RequiredMeasures == UpdateMeasures.Distances ? updates : 0;
        using var deltas = new ReadAhead(files.ReadDeltas(), length, ReadAhead.Slices + held);
        for (long from = 0; from < total; from += length)
        {
            var count = (int)Math.Min(length, total - from);
            var slices = new float[updates][];
            for (var i = 0; i < updates; i++)
            {
                slices[i] = deltas.Next();
                if (held == 0)
                {
                    squares[i] += SquaredDistance.Of(slices[i].AsSpan(0, count));
                    deltas.Return(slices[i]);
                    continue;
                }

                for (var j = 0; j < i; j++)
                    distances[j, i] = distances[i, j] += SquaredDistance.Compute(slices[i].AsSpan(0, count), slices[j].AsSpan(0, count));
            }

            for (var i = 0; i < held; i++)
                deltas.Return(slices[i]);
        }

        return new UpdateGeometry([.. squares.Select(Math.Sqrt)], distances);
    }
}
