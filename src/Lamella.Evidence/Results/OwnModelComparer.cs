namespace Lamella.Evidence;

/// <summary>A hospital's part in the comparison of a strategy with the hospitals' own models.</summary>
/// <param name="Patients">Test patients.</param>
/// <param name="PerSeed">Federated minus own model under each seed.</param>
/// <param name="Difference">What an interval needs; null if the hospital did not calculate it.</param>
internal sealed record OwnModelDifference(SiteId Site, int Patients, ImmutableArray<SeedDifference> PerSeed, SiteDifference? Difference);

/// <summary>
/// Compares federated models with the hospitals' own, at each hospital and as a mean in which hospitals count the same. Simulated and
/// deployed studies use the same numbers, and so get the same answer.
/// </summary>
internal static class OwnModelComparer
{
    /// <summary>Compares a strategy: first the mean over hospitals, then each hospital.</summary>
    /// <param name="hospitals">All hospitals that have both models.</param>
    /// <param name="counted">Those in the mean.</param>
    /// <param name="isUnfinished">Whether the training of a federated model had not come to its end.</param>
    public static IEnumerable<ArmComparison> Compare(StudyProtocol protocol, string strategy,
        IReadOnlyList<OwnModelDifference> hospitals, IReadOnlyCollection<SiteId> counted, bool isUnfinished) =>
        Measure(protocol, strategy, hospitals, counted, isUnfinished).Select(difference => ComparisonsExport.ToRow(difference));

    /// <inheritdoc cref="Compare"/>
    internal static IEnumerable<ArmDifference> Measure(StudyProtocol protocol, string strategy,
        IReadOnlyList<OwnModelDifference> hospitals, IReadOnlyCollection<SiteId> counted, bool isUnfinished)
    {
        if (GetBlockingReason(protocol) is not null)
            return [];

        var comparison = new Comparison(protocol, strategy, isUnfinished);
        var inMean = hospitals.Where(hospital => counted.Contains(hospital.Site)).ToList();
        var differences = new List<ArmDifference>();
        if (inMean.Count > 0)
            differences.Add(comparison.OverHospitals(inMean));

        var meanHasInterval = inMean.Exists(hospital => hospital.Difference is not null);
        differences.AddRange(comparison.AtEachHospital(hospitals, meanHasInterval));
        return differences.Where(difference => difference.PerSeed.Any(seed => seed.Difference is not null));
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

    private sealed class Comparison(StudyProtocol protocol, string strategy, bool isFederatedUnfinished)
    {
        public ArmDifference OverHospitals(List<OwnModelDifference> hospitals)
        {
            var perSeed = new List<SeedDifference>();
            foreach (var (i, first) in hospitals[0].PerSeed.Index())
                perSeed.Add(new SeedDifference(first.Seed, Mean(hospitals.Select(hospital => hospital.PerSeed[i].Difference))));

            var hasInterval = hospitals.TrueForAll(hospital => hospital.Difference is not null);
            var mean = hasInterval ? MeanDifference.Of([.. hospitals.Select(hospital => hospital.Difference!)]) : null;
            var verdict = mean?.Decide(protocol.Reporting.Verdict?.Margin);
            return Describe(new ArmId(ArmKind.OwnModels), [.. perSeed], mean, verdict, hospitals) with { Hospitals = hospitals.Count };
        }

        public IEnumerable<ArmDifference> AtEachHospital(IReadOnlyList<OwnModelDifference> hospitals, bool meanHasInterval)
        {
            var means = hospitals.Select(h => h.Difference is { IsTiny: null } own ? MeanDifference.Of([own]) : null).ToList();
            var verdicts = new Queue<VerdictKind>(MeanDifference.DecideEach([.. means.OfType<MeanDifference>()]));
            foreach (var (hospital, mean) in hospitals.Zip(means))
            {
                VerdictKind? verdict = mean is null ? null : verdicts.Dequeue();
                var isOutOfMean = hospital.Difference is null && meanHasInterval;
                var difference = Describe(ArmId.OwnModel(hospital.Site), hospital.PerSeed, mean, verdict, [hospital]);
                yield return difference with { IsOutOfMean = isOutOfMean };
            }
        }

        private ArmDifference Describe(ArmId rival, ImmutableArray<SeedDifference> perSeed, MeanDifference? mean, VerdictKind? verdict,
            List<OwnModelDifference> hospitals)
        {
            var overSeeds = Spread.Of(perSeed.Select(seed => seed.Difference));
            var interval = mean?.IntervalFor(protocol.Task);
            var scope = rival.Site is { } site ? PatientScope.At(site) : PatientScope.MeanOfHospitals;
            var difference = new ArmDifference(strategy, rival, scope)
            {
                Value = mean?.Mean ?? overSeeds.Mean,
                SeedDeviation = overSeeds.Deviation,
                Low = interval?.Low,
                High = interval?.High,
                Level = mean?.UnusualLevel,
                Verdict = verdict,
                Detectable = mean?.Detectable,
                Patients = hospitals.Sum(hospital => hospital.Patients),
                PerSeed = perSeed,
            };
            var isUnfinished = isFederatedUnfinished || hospitals.Exists(hospital => hospital.Difference?.OwnIsUnfinished is true);
            return VerdictRule.ApplyExceptions(difference, isUnfinished, isAtChance: false);
        }
    }
}
