namespace Lamella.Federation;

/// <summary>The fits of a run between two rounds; the first is the run's model.</summary>
/// <param name="Weights">The weights at which sites compute the next gradients [fits, size].</param>
/// <param name="Stopped">1 for each fit that has ended, else 0.</param>
/// <param name="Memory">What the optimiser remembers [fits, vectors, size]; empty where only the weights were read.</param>
internal sealed record FitState(float[] Weights, float[] Stopped, float[] Memory);
