namespace Lamella.Evidence;

/// <summary>A hospital's part in the comparison of a strategy with the hospitals' own models.</summary>
/// <param name="Patients">Test patients.</param>
/// <param name="PerSeed">Federated minus own model under each seed.</param>
/// <param name="Difference">What an interval needs; null if the hospital did not calculate it.</param>
public sealed record OwnModelDifference(SiteId Site, int Patients, ImmutableArray<SeedDifference> PerSeed, SiteDifference? Difference);

/// <summary>
/// Compares federated models with the hospitals' own, at each hospital and as a mean in which hospitals count the same. Simulated and
/// deployed studies use the same numbers, and so get the same answer.
/// </summary>
public static class OwnModelComparer
{
    /// <summary>Compares a strategy: first the mean over hospitals, then each hospital.</summary>
    /// <param name="hospitals">All hospitals that have both models.</param>
    /// <param name="counted">Those in the mean.</param>
    /// <param name="isUnfinished">Whether the training of a federated model had not come to its end.</param>
    public static IEnumerable<ArmComparison> Compare(StudyProtocol protocol, string strategy,
        IReadOnlyList<OwnModelDifference> hospitals, IReadOnlyCollection<SiteId> counted, bool isUnfinished)
    {
        if (GetBlockingReason(protocol) is not null)
            yield break;
        var inMean = hospitals.Where(h => counted.Contains(h.Site)).ToList();
        if (inMean.Count > 0)
        {
            var means = inMean[0].PerSeed.Select(
                (first, s) => new SeedDifference(first.Seed, Mean(inMean.Select(h => h.PerSeed[s].Difference))));
            var mean = inMean.All(h => h.Difference is not null) ? MeanDifference.Of([.. inMean.Select(h => h.Difference!)]) : null;
            if (Describe([.. means], mean, mean?.Decide(protocol.Reporting.Verdict?.Margin), inMean) is { } described)
                yield return described with
                {
                    Arm = ArmNames.OwnModels,
                    Scope = ScopeNames.MeanOfSites,
                    Sites = inMean.Count,
                    N = inMean.Sum(h => h.Patients),
                };
        }

        var single = hospitals.Select(h => h.Difference is { IsTiny: null } own ? MeanDifference.Of([own]) : null).ToList();
        var verdicts = MeanDifference.DecideEach([.. single.OfType<MeanDifference>()]);
        var next = 0;
        foreach (var (hospital, own) in hospitals.Zip(single))
        {
            if (Describe(hospital.PerSeed, own, own is null ? null : verdicts[next++], [hospital]) is { } described)
                yield return described with
                {
                    Arm = ArmNames.Local(hospital.Site),
                    IsOutOfMean = hospital.Difference is null && inMean.Exists(h => h.Difference is not null) ? true : null,
                    Scope = ScopeNames.Site(hospital.Site),
                    N = hospital.Patients,
                };
        }

        ArmComparison? Describe(ImmutableArray<SeedDifference> perSeed, MeanDifference? mean, VerdictKind? verdict,
            IReadOnlyList<OwnModelDifference> of)
        {
            var unfinished = isUnfinished || of.Any(h => h.Difference?.OwnIsUnfinished is true);
            var spread = Spread.Of(perSeed.Select(d => d.Difference));
            return spread.Count == 0 ? null : new ArmComparison
            {
                Strategy = strategy,
                Against = StudyComparisons.OwnModel,
                Arm = "",
                Mean = mean?.Mean ?? spread.Mean,
                Sd = spread.Deviation,
                // Without any spread, as between models that rank few patients alike, nothing is known about chance.
                Low = mean?.IntervalFor(protocol.Task)?.Low,
                High = mean?.IntervalFor(protocol.Task)?.High,
                Level = mean?.Level is 0.95 ? null : mean?.Level,
                Verdict = unfinished && verdict is not null ? VerdictKind.NotShown : verdict,
                IsUnfinished = unfinished ? true : null,
                Detectable = mean?.Detectable,
                N = 0,
                PerSeed = perSeed,
            };
        }
    }

    /// <summary>Gets the mean, or null if a value is missing: means over different hospitals are not comparable.</summary>
    public static double? Mean(IEnumerable<double?> values)
    {
        var all = values.ToList();
        return all.Count > 0 && all.All(v => v is not null) ? all.Average() : null;
    }

    /// <summary>Gets the reason why a study has no comparison: a single hospital's two models differ only in their fitting.</summary>
    internal static string? GetBlockingReason(StudyProtocol protocol) => protocol.Sites.Count(s => s.Role == SiteRole.Train) < 2
        ? "Only one hospital trained, so the study has no federated training to compare." : null;
}
