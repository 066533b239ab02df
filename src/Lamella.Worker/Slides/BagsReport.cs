namespace Lamella.Worker;

/// <summary>The result of a <see cref="BagsJob"/>.</summary>
/// <param name="Contract">How the bags were made.</param>
internal sealed record BagsReport(BagBuildResult Result, FeatureContract Contract);
