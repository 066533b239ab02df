namespace Lamella.Learning;

/// <summary>A patient's observed outcome.</summary>
/// <param name="Value">
/// Binary: 0 or 1. Multiclass: class number. Regression: the number. Survival: 1 for an observed event, 0 if censored.
/// </param>
/// <param name="Time">Survival: time to event or censoring, in the unit of the table.</param>
internal readonly record struct Outcome(float Value, float Time = 0);
