namespace Lamella.Federation;

/// <summary>Narrow ranges with their exact counts, from which each hospital can tell a patient's rank among all patients.</summary>
/// <param name="Offsets">The noisy sum of <see cref="ProposedRanges.OffsetOf"/> in each range.</param>
internal sealed record CountedRanges(ProposedRanges Proposed, RangeCounts Counts, ImmutableArray<double> Offsets)
{
    /// <summary>Gets the share of all patients below a value; ties count half.</summary>
    public double RankOf(double value)
    {
        var range = Proposed.RangeOf(value);
        var patients = Counts.CountBetween(range, range + 1);

        // Ranks in a range have their mean in its middle, wherever the values lie. That matters most for many equal values.
        var meanOffset = Offsets[range] / (patients + 1);
        var fraction = Math.Clamp((Proposed.OffsetOf(value) - meanOffset + 1) / 2, 0, 1);
        return (Counts.CountBelow(range) + (fraction * patients)) / Math.Max(1, Counts.Patients);
    }
}
