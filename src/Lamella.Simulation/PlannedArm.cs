namespace Lamella.Simulation;

/// <summary>The work that an arm is expected to take.</summary>
/// <param name="Label">The arm with strategy and seed, as progress reports name it.</param>
/// <param name="Kind">A name that the same arm has under every seed.</param>
/// <param name="Units">Maximum number of rounds or passes.</param>
/// <param name="UnitCost">The work of one unit, relative to those of the model's other arms.</param>
/// <param name="CanStopEarly">Whether the arm may need fewer units.</param>
public sealed record PlannedArm(string Label, string Kind, int Units, double UnitCost, bool CanStopEarly);
