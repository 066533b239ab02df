using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// The rule that combines the sites' deltas before the strategy's server step; without one, the strategy's weighted mean.
/// Aggregation/Robust/ has a class of the same name for each.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(MedianSpec), "median")]
[JsonDerivedType(typeof(TrimmedMeanSpec), "trimmed-mean")]
[JsonDerivedType(typeof(KrumSpec), "krum")]
[JsonDerivedType(typeof(NormClipSpec), "norm-clip")]
internal abstract record AggregationSpec
{
    private protected AggregationSpec()
    {
    }
}

/// <summary>Coordinate-wise median, Yin et al. 2018, "Byzantine-robust distributed learning". All sites have the same weight.</summary>
internal sealed record MedianSpec : AggregationSpec;

/// <summary>
/// Coordinate-wise trimmed mean, Yin et al. 2018: the mean without the <see cref="Trim"/> share of largest and of smallest values.
/// </summary>
internal sealed record TrimmedMeanSpec : AggregationSpec
{
    /// <summary>Gets the share of sites removed at each end, above 0 and below .5; rounded up to whole sites.</summary>
    public required double Trim { get; init; }

    /// <summary>Gets the number of updates removed at each end, ceil(trim n); in decimal, so that .07 of 100 is 7.</summary>
    public int CutOf(int updates) => (int)Math.Ceiling((decimal)Trim * updates);
}

/// <summary>
/// Krum and multi-Krum, Blanchard et al. 2017, "Machine learning with adversaries": the updates closest to their n - f - 2 nearest others.
/// Needs n >= 2 f + 3 updates.
/// </summary>
internal sealed record KrumSpec : AggregationSpec
{
    /// <summary>Gets f, the number of hostile sites to tolerate, at least 1.</summary>
    public required int Hostile { get; init; }

    /// <summary>Gets m, the number of updates to average; 1 is Krum.</summary>
    public int Keep { get; init; } = 1;

    /// <summary>Gets the minimum number of updates, 2 f + 3.</summary>
    [JsonIgnore]
    public int MinUpdates => (2 * Hostile) + 3;
}

/// <summary>
/// The strategy's weighted mean of deltas scaled down to a norm, Sun et al. 2019, "Can you really backdoor federated learning?".
/// </summary>
internal sealed record NormClipSpec : AggregationSpec
{
    /// <summary>Gets the maximum norm; null: the median of the round's norms.</summary>
    public double? Norm { get; init; }
}
