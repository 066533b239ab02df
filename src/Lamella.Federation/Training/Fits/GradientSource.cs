namespace Lamella.Federation;

/// <summary>Sums the gradients of some patients at the weights of all fits [fits, size].</summary>
/// <param name="round">The round, from 1.</param>
internal delegate double[] GradientSource(FitState state, int round);
