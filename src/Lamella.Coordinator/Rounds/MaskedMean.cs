namespace Lamella.Coordinator;

/// <summary>Turns the masked sum of a network's updates into the strategy's weighted mean. Each site has weighted its own update.</summary>
internal sealed class MaskedMean : IUpdateMean
{
    private readonly MaskedSum sum;
    private readonly double[] delta, control;
    private readonly double deltaScale, controlScale;
    private readonly long total;
    private long first;

    public MaskedMean(MaskedSum sum, RunPlan plan, MaskedLayout layout, RoundState round)
    {
        (this.sum, total) = (sum, plan.Manifest.TotalCount);
        delta = new double[Math.Min(ModelAggregator.SliceLength, total)];
        control = plan.Strategy.HasControl ? new double[delta.Length] : [];
        Contribution[] sites = [.. round.Contributions.Select(c => new Contribution(c.Site, c.Samples))];
        var factor = layout.FactorOf(round.Kind, sites[0].Samples);
        (deltaScale, controlScale) =
            (plan.Strategy.Weights(sites)[0] / factor, plan.Strategy.ControlWeights(sites, round.Population)[0] / factor);
    }

    public (ReadOnlyMemory<double> Delta, ReadOnlyMemory<double> Control) Next(int count)
    {
        var next = (Read(delta, count, first, deltaScale), Read(control, Math.Min(count, control.Length), total + first, controlScale));
        first += count;
        return next;
    }

    public void Dispose()
    {
    }

    private ReadOnlyMemory<double> Read(double[] values, int count, long from, double scale)
    {
        sum.Read(values.AsSpan(0, count), from);
        for (var i = 0; i < count; i++)
            values[i] *= scale;
        return values.AsMemory(0, count);
    }
}
