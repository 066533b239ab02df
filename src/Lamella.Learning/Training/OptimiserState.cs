namespace Lamella.Learning;

/// <summary>The state of an optimiser between steps.</summary>
/// <param name="Steps">Steps taken so far.</param>
/// <param name="First">SGD: momentum; Adam: first moment [total count]. Empty if unused.</param>
/// <param name="Second">Adam: second moment [total count]. Empty if unused.</param>
internal sealed record OptimiserState(long Steps, float[] First, float[] Second);
