namespace Lamella.Federation;

/// <summary>
/// Asks for figures over all hospitals, which come from masked sums with noise after each model's training (docs/tally.md).
/// </summary>
public sealed record AnalysesSpec
{
    internal const int MaxThresholds = 2;

    /// <summary>Gets the probabilities from which a patient of a binary task is called positive; null: none.</summary>
    public ImmutableArray<double>? Thresholds { get; init; }
}
