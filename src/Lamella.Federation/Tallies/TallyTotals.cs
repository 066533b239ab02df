namespace Lamella.Federation;

/// <summary>The totals of some tallies, by name.</summary>
/// <param name="noiseFactor">By how much their noise exceeds the declared one.</param>
internal sealed class TallyTotals(ImmutableArray<TallyTotal> totals, double noiseFactor = 1)
{
    public double NoiseFactor => noiseFactor;

    /// <summary>Gets the standard deviation of the noise on each count.</summary>
    public double CountNoise => noiseFactor * Tally.CountNoise;

    /// <summary>Gets the standard deviation of the noise on each other sum.</summary>
    public double SumNoise => noiseFactor * Tally.SumNoise;

    /// <summary>Gets the totals of each hospital if they answered alone, each with scales and steps of its own; else these.</summary>
    public IReadOnlyList<TallyTotals> Parts { get => field ?? [this]; private init; }

    public ImmutableArray<double> this[string name] => totals.First(total => total.Name == name).Cells;

    /// <summary>Adds the totals that some hospitals have signed alone, each with the full noise.</summary>
    public static TallyTotals Add(IReadOnlyList<TalliedHospital> hospitals)
    {
        var sums = new List<TallyTotal>();
        foreach (var (tally, first) in hospitals[0].Totals.Index())
        {
            var cells = new double[first.Cells.Length];
            for (var cell = 0; cell < cells.Length; cell++)
                cells[cell] = hospitals.Sum(hospital => hospital.Totals[tally].Cells[cell]);
            sums.Add(new TallyTotal(first.Name, [.. cells]));
        }

        return new TallyTotals([.. sums], noiseFactor: Math.Sqrt(hospitals.Count))
        {
            Parts = [.. hospitals.Select(hospital => new TallyTotals(hospital.Totals))],
        };
    }

    /// <summary>Gets the totals whose names have a prefix, without it.</summary>
    public TallyTotals Below(string prefix)
    {
        var selected = totals.Where(total => total.Name.StartsWith(prefix, StringComparison.Ordinal));
        return new TallyTotals([.. selected.Select(total => total with { Name = total.Name[prefix.Length..] })], noiseFactor);
    }

    /// <summary>Gets a sum of squares, which noise must not bring near 0.</summary>
    public double GetSquares(string name) => Math.Max(this[name][0], SumNoise);
}
