namespace Lamella.Federation;

/// <summary>The cells of a tally, summed over patients and with noise; counts can be negative (docs/explanations/tally.md).</summary>
internal sealed record TallyTotal(string Name, ImmutableArray<double> Cells);
