namespace Lamella.Faults;

/// <summary>What a masked file hides.</summary>
/// <param name="Data">The site's data set: the number of its withdrawals so far.</param>
/// <param name="Values">The plain values; empty in a preparation round, whose sums never change.</param>
internal sealed record MaskedUpdate(SiteId Site, RoundOrder Order, int Data, long Samples, float[] Values);
