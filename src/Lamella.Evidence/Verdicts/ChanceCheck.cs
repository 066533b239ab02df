namespace Lamella.Evidence;

/// <summary>
/// Checks whether a federated model may tell the outcomes apart no better than chance. A comparison of such a model says little, so it is
/// neither better nor not inferior. All figures are those that hospitals sign, so simulated and deployed studies answer alike.
/// </summary>
internal static class ChanceCheck
{
    /// <summary>
    /// Marks the comparisons with hospitals' own models where the federated model may be at chance, and withdraws verdicts in its favour.
    /// </summary>
    public static StudyComparisons Apply(StudyProtocol protocol, StudyResults results, StudyComparisons comparisons) =>
        ComparisonsExport.ToFile(Mark(protocol, results, ComparisonsImport.Read(comparisons)));

    /// <inheritdoc cref="Apply"/>
    internal static ModelFigures Mark(StudyProtocol protocol, StudyResults results, ModelFigures figures)
    {
        var atChance = protocol.Strategies.Select(s => s.Name).Where(s => IsAtChance(protocol, results, figures, s)).ToHashSet();
        var marked = figures.Differences.Select(one => one.IsFromOwnModel && atChance.Contains(one.Strategy) ? Mark(one) : one);
        return figures with { Differences = [.. marked] };
    }

    /// <summary>
    /// Gets whether the 95 % interval of a strategy's first metric, as a mean over hospitals, reaches down to chance. The interval
    /// follows from those of the hospitals (Zou and Donner 2008).
    /// </summary>
    internal static bool IsAtChance(StudyProtocol protocol, StudyResults results, ModelFigures figures, string strategy)
    {
        var runs = results.Runs.Where(r => r.ArmId == ArmId.Federated(strategy)).ToList();
        var outOfMean = figures.Differences.Where(c => c.IsOutOfMean).Select(c => c.Scope).ToHashSet();
        var values = new List<double>();
        var lowerMargins = new List<double>();
        foreach (var scope in protocol.MainSites.Select(PatientScope.At).Where(scope => !outOfMean.Contains(scope)))
        {
            var seeds = runs.ConvertAll(run => run.FindMetric(scope, figures.Metric));
            if (seeds.Count == 0 || seeds.Exists(seed => seed is not { Value: not null, Low: not null }))
                continue;

            var squaredMargin = seeds.Average(seed => Math.Pow(AsSigned(seed!.Value) - AsSigned(seed.Low), 2));
            lowerMargins.Add(Math.Sqrt(squaredMargin * VarianceShare(protocol, runs.Count)));
            values.Add(seeds.Average(seed => AsSigned(seed!.Value)));
        }

        if (values.Count == 0)
            return false;

        var low = values.Average() - MeanInterval.CombineMargins([.. lowerMargins]);
        return low <= ReportFormat.Chance(figures.Metric);
    }

    /// <summary>Hospitals sign four decimals.</summary>
    private static double AsSigned(double? value) => Math.Round(value!.Value, 4);

    private static ArmDifference Mark(ArmDifference difference) =>
        VerdictRule.ApplyExceptions(difference, difference.IsUnfinished, isAtChance: true);

    /// <summary>Gets the variance of a mean over runs, as a share of that of one run: they test some of the same patients.</summary>
    private static double VarianceShare(StudyProtocol protocol, int runs) => protocol.Split switch
    {
        FoldSplit folds => (double)protocol.Seeds.Select(folds.RepetitionOf).Distinct().Count() / runs,
        SeededSplit { Seed: null, TestShare: var tested } => tested + ((1 - tested) / runs),
        _ => 1,
    };
}
