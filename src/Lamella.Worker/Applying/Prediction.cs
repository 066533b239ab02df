namespace Lamella.Worker;

/// <summary>A model's result for one patient.</summary>
/// <param name="Scores">The probability of the positive class or of each class, a score of risk, or the predicted number.</param>
/// <param name="IsUnlike">Whether the slides look unlike those of the study, singly or as a group; null if unknown.</param>
public sealed record Prediction(string Patient, ImmutableArray<float> Scores, bool? IsUnlike)
{
    /// <summary>Gets the reasons not to rely on this result, as sentences.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];
}
