using System.Collections.Concurrent;

namespace Lamella.Federation;

/// <summary>The totals of some tallies, by name.</summary>
internal sealed record TallyTotals
{
    /// <param name="noiseFactor">By how much their noise exceeds the declared one.</param>
    public TallyTotals(ImmutableArray<TallyTotal> totals, double noiseFactor = 1)
    {
        Find = name => totals.FirstOrDefault(total => total.Name == name)?.Cells;
        NoiseFactor = noiseFactor;
        CountNoise = noiseFactor * Tally.CountNoise;
        SumNoise = noiseFactor * Tally.SumNoise;
    }

    /// <summary>Gets the function that finds the cells of a total; null if there is none of that name.</summary>
    public Func<string, ImmutableArray<double>?> Find { get; init; }

    public double NoiseFactor { get; }

    /// <summary>Gets the standard deviation of the noise on each count that has any.</summary>
    public double CountNoise { get; init; }

    /// <summary>Gets that on the sums of a regression.</summary>
    public double SumNoise { get; init; }

    /// <summary>Gets the declared noise on the sums of the scores.</summary>
    public double ScoreNoise { get; init; } = Tally.FineNoise;

    /// <summary>Gets the function that gives a total's noise by its name, where that is not the declared one.</summary>
    public Func<string, double?> FindNoise { get; init; } = _ => null;

    /// <summary>Gets the noise above which an AUC or a C-index is withheld. One in a hundred would be wrong by 0.1.</summary>
    public double MaxFigureNoise { get; init; } = OverallConcordance.MaxNoise;

    /// <summary>Gets the totals of the patients on whom the model was developed, if these are those of a held-out group.</summary>
    public TallyTotals? Development { get; private init; }

    /// <summary>Gets the risk groups if they are given; null if they follow from the totals.</summary>
    public RiskDivision? Division { get; init; }

    public ImmutableArray<double> this[string name] => Find(name) ?? throw new KeyNotFoundException($"There is no total '{name}'.");

    /// <summary>
    /// Opens patients at hand to the regressions that they share with hospitals. A sum is taken when it is first read, and has no noise.
    /// </summary>
    public static TallyTotals OfPatients(IEnumerable<Tally> declared, TalliedPatients patients, RiskDivision? division)
    {
        var tallies = declared.ToDictionary(tally => tally.Name);
        var taken = new ConcurrentDictionary<string, ImmutableArray<double>>();
        var totals = new TallyTotals([], noiseFactor: 0) { Division = division };
        totals = totals with { Find = name => tallies.ContainsKey(name) ? taken.GetOrAdd(name, Take) : null };
        return totals;

        ImmutableArray<double> Take(string name)
        {
            var tally = tallies[name];
            var isDefined = patients.Scored.Count > 0 && (patients.AllFinite || !tally.IsAboutModel);
            var strata = isDefined ? patients.ListStrata() : [];
            return [.. strata.Select(stratum => tally.Sum(stratum, totals)).Aggregate(new double[tally.Cells], Vectors.Add)];
        }
    }

    /// <summary>Gets the totals whose names have a prefix, without it.</summary>
    public TallyTotals Below(string prefix) =>
        prefix.Length == 0 ? this : this with { Find = name => Find(prefix + name), Development = this };

    /// <summary>Gets the standard deviation of the noise on each cell of a total.</summary>
    public double GetNoise(string name, double declared) => FindNoise(name) ?? (NoiseFactor * declared);

    public bool Contains(string name) => Find(name) is not null;
}
