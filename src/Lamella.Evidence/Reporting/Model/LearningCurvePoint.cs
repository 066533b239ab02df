namespace Lamella.Evidence;

/// <summary>One round of one run.</summary>
/// <param name="Strategy">Its strategy, when federated.</param>
/// <param name="Round">Round, from 1; 0 is the initial model.</param>
/// <param name="Loss">Mean training loss of the round; null when not measured.</param>
/// <param name="ValidationLoss">Loss on the validation patients before the round; null without early stopping.</param>
internal sealed record LearningCurvePoint(string Arm, string? Strategy, ulong Seed, int Round, double? Loss, double? ValidationLoss);
