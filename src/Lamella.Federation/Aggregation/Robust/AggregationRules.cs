namespace Lamella.Federation;

/// <summary>Creates the aggregation rule for a spec.</summary>
internal static class AggregationRules
{
    /// <summary>Creates the rule for a spec; null: the strategy's weighted mean.</summary>
    public static IAggregationRule Create(AggregationSpec? spec) => spec switch
    {
        null => new WeightedMean(),
        MedianSpec => new CoordinateMedian(),
        TrimmedMeanSpec s => new TrimmedMean(s),
        KrumSpec s => new Krum(s),
        NormClipSpec s => new NormClip(s),
        _ => throw new ArgumentException($"No rule executes {spec.GetType().Name}.", nameof(spec)),
    };

    /// <summary>The strategy's weighted mean.</summary>
    private sealed class WeightedMean : IAggregationRule;
}
