namespace Lamella.Federation;

/// <summary>The usual size of a numeric outcome, so that one learning rate serves for days and for millimetres.</summary>
/// <param name="Typical">The value that an untrained head predicts.</param>
/// <param name="Spread">The usual distance from it, above 0.</param>
public sealed record OutcomeScale(double Typical, double Spread);
