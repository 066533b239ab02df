namespace Lamella.Worker;

/// <summary>How well a model did in its study (AUC or C-index).</summary>
/// <param name="Home">At the hospitals that trained it, over the same patients as in the report; null if it was not tested there.</param>
/// <param name="Elsewhere">The mean of the other hospitals; null without any.</param>
/// <param name="Interval">The 95 % interval of the first of them that is known.</param>
internal sealed record StudyAccuracy(double? Home, double? Elsewhere, MeanInterval Interval);
