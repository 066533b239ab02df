namespace Lamella.Federation;

/// <summary>The odds of a property in one group, divided by those in another.</summary>
/// <param name="Value">Above 1: the first group has it more often.</param>
/// <param name="Interval">The 95 % interval.</param>
internal readonly record struct OddsRatio(double Value, Interval Interval);
