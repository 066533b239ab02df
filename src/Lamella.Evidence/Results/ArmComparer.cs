namespace Lamella.Evidence;

/// <summary>
/// Averages arms over seeds and compares the federated ones with the others, patient by patient, by the task's primary metric. Random draws
/// depend on the protocol's first seed.
/// </summary>
internal sealed class ArmComparer
{
    private readonly StudyProtocol protocol;
    private readonly Metric metric;
    private readonly PredictionTable[][] arms;

    /// <summary>The sites in means.</summary>
    private readonly ImmutableArray<SiteId> counted;

    /// <summary>Null in a study without own models.</summary>
    private readonly OwnModelComparer? own;

    /// <param name="predictions">One table per arm and seed.</param>
    public ArmComparer(StudyProtocol protocol, IReadOnlyCollection<PredictionTable> predictions)
    {
        this.protocol = protocol;
        metric = MetricSet.For(protocol.Task).Primary;
        arms = [.. predictions.GroupBy(p => (p.Arm, p.Strategy)).Select(g => g.OrderBy(p => p.Seed).ToArray())];
        counted = RunScorer.CountedSites(protocol, predictions);
        var hasOwnModels = predictions.Any(table => table.ArmId.Kind == ArmKind.OwnModel) && OwnModelRules.HasOwnModels(protocol);
        own = hasOwnModels ? new OwnModelComparer(protocol, predictions) : null;
    }

    /// <summary>Measures each arm, and compares the federated ones with the ensemble and the pooled model.</summary>
    /// <param name="unfinished">The arms whose training had not come to its end under a seed.</param>
    public ModelFigures Measure(IReadOnlySet<ArmId> unfinished)
    {
        var federatedArms = Array.FindAll(arms, arm => arm[0].ArmId.Kind == ArmKind.Federated);
        var figures = arms.SelectMany(arm => ListScopes(arm[0]).Select(scope => Summarise(arm, scope)));
        return new ModelFigures(protocol.Study, ProtocolEncoding.Hash(protocol), metric.Name)
        {
            Arms = [.. figures],
            Differences = [.. federatedArms.SelectMany(arm => AgainstBaselines(arm, unfinished))],
            Elsewhere = own?.CompareElsewhere(),
            BetterRivals = own?.ListBetterRivals(),
        };
    }

    /// <summary>Summarises the arms over their seeds, on the test patients of all sites together.</summary>
    public ImmutableArray<ArmFigure> MeasureOverall() => [.. arms.Select(arm => Summarise(arm, PatientScope.Overall))];

    /// <summary>Averages the primary metric over seeds, with a 95 % interval.</summary>
    private SeedMean Mean(IReadOnlyList<SeedScores> seeds)
    {
        if (metric.Name == MetricNames.Auc)
            return AucInterval.Mean(protocol.Task, seeds);
        return SeedBootstrap.Mean(protocol.Task, metric, seeds, protocol.Seeds[0], Math.Max(1, protocol.Reporting.Bootstrap));
    }

    /// <summary>Lists the scopes of an arm, without that of the totals. The largest own models are tested elsewhere too.</summary>
    private IEnumerable<PatientScope> ListScopes(PredictionTable arm)
    {
        var scopes = RunScorer.Scopes(protocol, arm.Arm).Select(RowNames.ReadScope);
        if (arm.ArmId.Site is { } home && own is not null && own.Hospitals.Contains(home))
            return own.Hospitals.Select(PatientScope.At);

        var isTallied = arm.ArmId.Kind == ArmKind.Federated && arm.Strategy == protocol.Strategies[0].Name;
        return isTallied ? scopes.Except([PatientScope.Overall]) : scopes;
    }

    private IEnumerable<ArmDifference> AgainstBaselines(PredictionTable[] federated, IReadOnlySet<ArmId> unfinished)
    {
        foreach (var kind in new[] { ArmKind.Ensemble, ArmKind.Pooled })
        {
            var baseline = Array.Find(arms, arm => arm[0].ArmId.Kind == kind);
            if (baseline is null)
                continue;

            var isUnfinished = unfinished.Contains(federated[0].ArmId) || unfinished.Contains(baseline[0].ArmId);
            yield return Compare(federated, baseline) with { IsUnfinished = isUnfinished };
        }
    }

    private ArmFigure Summarise(PredictionTable[] arm, PatientScope scope)
    {
        var seeds = arm.Select(table => Scores(ListRows(table, scope))).ToArray();
        var figure = new ArmFigure(arm[0].ArmId, scope) { Patients = seeds.SelectMany(s => s.Patients).Distinct().Count() };
        if (seeds.Select(s => MinimumCell.GetSuppressionReason(protocol.Task, s.Scored, protocol.Reporting.MinimumCell))
            .FirstOrDefault(r => r is not null) is { } reason)
            return figure with { Withheld = reason };

        var mean = Mean(seeds);
        var spread = Spread.Of(mean.PerSeed);
        var interval = spread.Count == 0 ? null : mean.Interval;
        return figure.OverSeeds(spread) with
        {
            Value = mean.Mean,
            Low = interval?.Low,
            High = interval?.High,
            Hospitals = RunScorer.SitesIn(RowNames.Of(scope), counted),
        };
    }

    private ImmutableArray<PredictionRow> ListRows(PredictionTable table, PatientScope scope) =>
        RunScorer.Rows(protocol, table, RowNames.Of(scope), counted);

    private ArmDifference Compare(PredictionTable[] federated, PredictionTable[] other)
    {
        var pairs = federated.Join(other, f => f.Seed, o => o.Seed, (f, o) => (f.Seed, Scores: Pair(f, o))).ToArray();
        var withheld = pairs.Any(
            p => MinimumCell.GetSuppressionReason(protocol.Task, p.Scores.First, protocol.Reporting.MinimumCell) is not null);
        var result = withheld
            ? new SeedMean(null, null, [.. pairs.Select(_ => (double?)null)], pairs.SelectMany(p => p.Scores.Patients).Distinct().Count())
            : SeedBootstrap.Difference(protocol.Task, metric, [.. pairs.Select(p => p.Scores)], protocol.Seeds[0],
                Math.Max(1, protocol.Reporting.Bootstrap));
        var interval = result.Mean is null ? null : result.Interval;
        return new ArmDifference(federated[0].Strategy ?? "", other[0].ArmId)
        {
            Value = result.Mean,
            SeedDeviation = Spread.Of(result.PerSeed).Deviation,
            Low = interval?.Low,
            High = interval?.High,
            Patients = result.Patients,
            PerSeed = [.. pairs.Zip(result.PerSeed, (p, d) => new SeedDifference(p.Seed, d))],
        };
    }

    private static SeedScores Scores(ImmutableArray<PredictionRow> rows) => new([.. rows.Select(r => r.Key)], PredictionTable.Score(rows));

    private PairedScores Pair(PredictionTable first, PredictionTable second)
    {
        var pairs = (from a in ListRows(first, PatientScope.Overall)
                     join b in ListRows(second, PatientScope.Overall) on a.Key equals b.Key
                     select (a, b)).ToArray();
        return new PairedScores([.. pairs.Select(p => p.a.Key)], PredictionTable.Score([.. pairs.Select(p => p.a)]),
            PredictionTable.Score([.. pairs.Select(p => p.b)]));
    }
}
