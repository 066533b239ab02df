namespace Lamella.Simulation;

/// <summary>The result of an arm.</summary>
/// <param name="Units">Number of rounds or passes.</param>
/// <param name="Weights">The model; in a cross-validation, with those of its folds.</param>
/// <param name="Curve">Learning curve.</param>
internal sealed record ArmModel(int Units, float[] Weights, IReadOnlyList<CurvePoint> Curve);
