namespace Lamella.Evidence;

/// <summary>
/// Checks whether a federated model may tell the outcomes apart no better than chance. A comparison of such a model says little, so it is
/// neither better nor not inferior. All figures are those that hospitals sign, so simulated and deployed studies answer alike.
/// </summary>
public static class ChanceCheck
{
    /// <summary>
    /// Marks the comparisons with hospitals' own models where the federated model may be at chance, and withdraws verdicts in its favour.
    /// </summary>
    public static StudyComparisons Apply(StudyProtocol protocol, StudyResults results, StudyComparisons comparisons)
    {
        var atChance = protocol.Strategies.Select(s => s.Name).Where(s => IsAtChance(protocol, results, comparisons, s)).ToHashSet();
        return comparisons with
        {
            Comparisons = [.. comparisons.Comparisons.Select(
                c => c.Against == StudyComparisons.OwnModel && atChance.Contains(c.Strategy) ? Mark(c) : c)],
        };
    }

    /// <summary>
    /// Gets whether the 95 % interval of a strategy's first metric, as a mean over hospitals, reaches down to chance. The interval
    /// follows from those of the hospitals (Zou and Donner 2008).
    /// </summary>
    internal static bool IsAtChance(StudyProtocol protocol, StudyResults results, StudyComparisons comparisons, string strategy)
    {
        var runs = results.Runs.Where(r => r.Arm == ArmNames.Federated && r.Strategy == strategy).ToList();
        var outOfMean = comparisons.Comparisons.Where(c => c.IsOutOfMean is true).Select(c => c.Scope).ToHashSet();
        var hospitals = protocol.MainSites.Select(ScopeNames.Site).Where(scope => !outOfMean.Contains(scope))
            .Select(scope => runs.ConvertAll(r => r.Metrics.FirstOrDefault(m => m.Scope == scope && m.Name == comparisons.Metric)))
            .Where(seeds => seeds.Count > 0 && seeds.TrueForAll(m => m is { Value: not null, Low: not null })).ToList();
        if (hospitals.Count == 0)
            return false;
        var squares = hospitals.Sum(seeds => seeds.Average(m => Math.Pow(Signed(m!.Value) - Signed(m.Low), 2)));
        var below = Math.Sqrt(squares * VarianceShare(protocol, runs.Count)) / hospitals.Count;
        return hospitals.Average(seeds => seeds.Average(m => Signed(m!.Value))) - below <= ReportFormat.Chance(comparisons.Metric);

        // Hospitals sign four decimals.
        static double Signed(double? value) => Math.Round(value!.Value, 4);
    }

    private static ArmComparison Mark(ArmComparison comparison) => comparison with
    {
        IsAtChance = true,
        Verdict = comparison.Verdict is VerdictKind.Better or VerdictKind.NotInferior ? VerdictKind.NotShown : comparison.Verdict,
    };

    /// <summary>Gets the variance of a mean over runs, as a share of that of one run: they test some of the same patients.</summary>
    private static double VarianceShare(StudyProtocol protocol, int runs) => protocol.Split switch
    {
        FoldSplit folds => (double)protocol.Seeds.Select(folds.RepetitionOf).Distinct().Count() / runs,
        SeededSplit { Seed: null, TestShare: var tested } => tested + ((1 - tested) / runs),
        _ => 1,
    };
}
