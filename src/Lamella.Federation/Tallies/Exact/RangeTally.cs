namespace Lamella.Federation;

/// <summary>Counts the patients in the proposed ranges of one score, or of the time.</summary>
/// <param name="noun">What is divided, for the dossier.</param>
/// <param name="cells">The most ranges that can be proposed.</param>
internal sealed class RangeTally(string name, string noun, int cells, Func<TallyTotals, ProposedRanges> propose,
    Func<ScoredPatients, IEnumerable<double>> listValues)
{
    public const int Round = 2;

    private readonly string offsetsName = $"{name}-offsets";

    public int Cells => cells;

    public IEnumerable<Tally> Declare()
    {
        yield return Tally.OfExactCounts(name, Round, cells, $"1 at a range of the {noun}, without the outcome",
            (patients, earlier) => Sum(patients, earlier, (_, _) => 1));

        yield return Tally.OfSums(offsetsName, Round, cells, "the place in that range",
            (patients, earlier) => Sum(patients, earlier, (ranges, value) => ranges.OffsetOf(value)));
    }

    public CountedRanges Read(TallyTotals totals)
    {
        var proposed = propose(totals);
        return new CountedRanges(proposed, new RangeCounts(totals[name].Take(proposed.Count)), totals[offsetsName]);
    }

    /// <summary>Gets the narrow range of each patient.</summary>
    public int[] Assign(ScoredPatients patients, TallyTotals totals) => [.. listValues(patients).Select(propose(totals).RangeOf)];

    /// <summary>Gets the rank of each patient, from 0 to 1.</summary>
    public double[] Rank(ScoredPatients patients, TallyTotals totals) => [.. listValues(patients).Select(Read(totals).RankOf)];

    private double[] Sum(TalliedPatients patients, TallyTotals earlier, Func<ProposedRanges, double, double> contribute)
    {
        var ranges = propose(earlier);
        var sums = new double[cells];
        foreach (var value in listValues(patients.Scored))
            sums[ranges.RangeOf(value)] += contribute(ranges, value);
        return sums;
    }
}
