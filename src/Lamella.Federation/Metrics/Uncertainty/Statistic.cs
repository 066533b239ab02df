namespace Lamella.Federation;

/// <summary>
/// A metric, prepared for one set of patients: gets its value when patient i counts <c>counts[i]</c> times, as in a bootstrap replicate;
/// null if undefined. Not thread-safe: it may use scratch space.
/// </summary>
/// <param name="counts">How often each patient counts, in the order of the patients.</param>
internal delegate double? Statistic(ReadOnlySpan<int> counts);
