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

    /// <param name="predictions">One table per arm and seed.</param>
    public ArmComparer(StudyProtocol protocol, IReadOnlyCollection<PredictionTable> predictions)
    {
        this.protocol = protocol;
        metric = MetricSet.For(protocol.Task).Primary;
        arms = [.. predictions.GroupBy(p => (p.Arm, p.Strategy)).Select(g => g.OrderBy(p => p.Seed).ToArray())];
        counted = RunScorer.CountedSites(protocol, predictions);
    }

    /// <summary>Gets the scopes whose figure is left out, because the study's totals give it.</summary>
    internal ImmutableArray<PatientScope> TalliedScopes { get; init; } = [];

    /// <summary>
    /// Compares the arms. Where several hospitals train, values are means over them, so that a model gains nothing by recognising the
    /// hospital.
    /// </summary>
    /// <param name="sites">The sites' numbers of patients.</param>
    /// <param name="unfinished">Arms (and strategies) whose training had not come to its end under a seed.</param>
    public StudyComparisons Compute(IReadOnlyList<SiteSummary> sites, IReadOnlySet<(string Arm, string? Strategy)> unfinished) =>
        ComparisonsExport.ToFile(Measure(sites, unfinished.Select(arm => RowNames.ReadArm(arm.Arm, arm.Strategy)).ToHashSet()));

    /// <summary>Summarises the arms over their seeds, on the test patients of all sites together.</summary>
    public ImmutableArray<ArmSummary> Summarise() => [.. MeasureOverall().Select(figure => ComparisonsExport.ToRow(figure))];

    /// <inheritdoc cref="Compute"/>
    internal ModelFigures Measure(IReadOnlyList<SiteSummary> sites, IReadOnlySet<ArmId> unfinished)
    {
        var figures = arms.SelectMany(arm => ListScopes(arm[0]).Select(scope => Summarise(arm, scope))).ToList();
        var federatedArms = Array.FindAll(arms, arm => arm[0].ArmId.Kind == ArmKind.Federated);
        var differences = new List<ArmDifference>();
        var mainScope = PatientScope.Overall;

        // Where the hospitals' policies withhold the totals, a simulation still has the predictions of the held-out patients.
        figures.AddRange(federatedArms.SelectMany(SummariseHeldOut));

        // A study with totals has the comparisons with own models, and the external hospitals, from these.
        if (!protocol.Plan.HasTotals)
        {
            mainScope = RunScorer.MainScope(protocol);
            if (mainScope == PatientScope.MeanOfHospitals && OwnModels() is { Length: > 0 } own)
                figures.Add(Summarise(own, mainScope));
            if (protocol.Sites.Length - protocol.MainSites.Length > 1)
                figures.AddRange(federatedArms.Select(SummariseExternal));
            differences.AddRange(federatedArms.SelectMany(arm => AgainstOwnModels(arm, sites, unfinished)));
        }

        differences.AddRange(federatedArms.SelectMany(arm => AgainstBaselines(arm, mainScope, unfinished)));
        return new ModelFigures(protocol.Study, ProtocolEncoding.Hash(protocol), metric.Name)
        {
            Arms = protocol.Setting.AddIntervalOfMean([.. figures]),
            Differences = [.. differences],
        };
    }

    /// <inheritdoc cref="Summarise()"/>
    internal ImmutableArray<ArmFigure> MeasureOverall() => [.. arms.Select(arm => Summarise(arm, PatientScope.Overall))];

    /// <summary>Averages the primary metric over seeds, with a 95 % interval.</summary>
    internal static SeedMean Mean(StudyProtocol protocol, IReadOnlyList<SeedScores> seeds)
    {
        var metric = MetricSet.For(protocol.Task).Primary;
        if (metric.Name == MetricNames.Auc)
            return AucInterval.Mean(protocol.Task, seeds);
        return SeedBootstrap.Mean(protocol.Task, metric, seeds, protocol.Seeds[0], Math.Max(1, protocol.Reporting.Bootstrap));
    }

    private IEnumerable<PatientScope> ListScopes(PredictionTable arm)
    {
        var scopes = RunScorer.Scopes(protocol, arm.Arm).Select(RowNames.ReadScope);
        var isTallied = arm.ArmId.Kind == ArmKind.Federated && arm.Strategy == protocol.Strategies[0].Name;
        return isTallied ? scopes.Except(TalliedScopes) : scopes;
    }

    private IEnumerable<ArmDifference> AgainstBaselines(PredictionTable[] federated, PatientScope scope, IReadOnlySet<ArmId> unfinished)
    {
        foreach (var kind in new[] { ArmKind.Ensemble, ArmKind.Pooled })
        {
            var baseline = Array.Find(arms, arm => arm[0].ArmId.Kind == kind);
            if (baseline is null)
                continue;

            var isUnfinished = unfinished.Contains(federated[0].ArmId) || unfinished.Contains(baseline[0].ArmId);
            yield return Compare(federated, baseline, scope) with { IsUnfinished = isUnfinished };
        }
    }

    /// <summary>Gets the test patients of every hospital with the scores of that hospital's own model, under each seed.</summary>
    private PredictionTable[] OwnModels()
    {
        var own = arms.Where(a => ArmNames.SiteOf(a[0].Arm) is not null).SelectMany(a => a).ToList();
        return own.Count == 0 || !protocol.Baselines.Local ? [] : [.. own.GroupBy(t => t.Seed).OrderBy(s => s.Key).Select(seed =>
            new PredictionTable(ArmNames.OwnModels, null, seed.Key,
                [.. seed.SelectMany(t => t.Rows.Where(r => r.Site.Value == ArmNames.SiteOf(t.Arm)))]))];
    }

    private IEnumerable<ArmDifference> AgainstOwnModels(PredictionTable[] federated, IReadOnlyList<SiteSummary> sites,
        IReadOnlySet<ArmId> unfinished)
    {
        var hospitals = new List<OwnModelDifference>();
        foreach (var site in sites)
        {
            if (arms.FirstOrDefault(a => a[0].Arm == ArmNames.Local(site.Site)) is not { } own)
                continue;
            if (CompareAt(site, federated, own, SiteDifference.Of) is { } found)
                hospitals.Add(found.Difference is null || !unfinished.Contains(own[0].ArmId) ? found
                    : found with { Difference = found.Difference with { OwnIsUnfinished = true } });
        }

        return OwnModelComparer.Measure(protocol, federated[0].Strategy ?? "", hospitals, counted, unfinished.Contains(federated[0].ArmId));
    }

    /// <summary>Compares two models on a hospital's test patients; null if its results are withheld.</summary>
    internal OwnModelDifference? CompareAt(SiteSummary site, PredictionTable[] first, PredictionTable[] second,
        SiteDifference.Comparison compare)
    {
        var tests = first.Join(second, f => f.Seed, o => o.Seed, (f, o) => (f.Seed, Scores: Pair(f, o, PatientScope.At(site.Site))))
            .ToDictionary(t => t.Seed, t => t.Scores);
        if (tests.Count == 0
            || tests.Values.Any(t => MinimumCell.GetSuppressionReason(protocol.Task, t.First, protocol.Reporting.MinimumCell) is not null))
            return null;
        return new OwnModelDifference(site.Site, tests.Values.SelectMany(t => t.Patients).Distinct().Count(),
            [.. tests.Select(t => new SeedDifference(t.Key, metric.Compute(t.Value.First) - metric.Compute(t.Value.Second)))],
            compare(protocol, tests, site.TestShare));
    }

    private IEnumerable<ArmFigure> SummariseHeldOut(PredictionTable[] arm)
    {
        foreach (var group in protocol.Plan.Groups.Further.ExceptBy(TalliedScopes, PatientScope.Of))
        {
            var sites = protocol.Plan.Groups.ListSites(group);
            bool IsMember(PredictionRow row) => row.Split == PredictionTable.Test && sites.Contains(row.Site);
            var members = Array.ConvertAll(arm, table => table with { Rows = [.. table.Rows.Where(IsMember)] });
            var hospitals = members[0].Rows.DistinctBy(row => row.Site).Count();
            if (hospitals > 0)
                yield return Summarise(members, PatientScope.Of(group)) with { Hospitals = hospitals };
        }
    }

    private ArmFigure SummariseExternal(PredictionTable[] arm)
    {
        var external = Array.ConvertAll(arm, t => t with { Rows = t.Rows.RemoveAll(row => protocol.MainSites.Contains(row.Site)) });
        return Summarise(external, PatientScope.Overall) with { Scope = PatientScope.External };
    }

    private ArmFigure Summarise(PredictionTable[] arm, PatientScope scope)
    {
        var seeds = arm.Select(table => Scores(ListRows(table, scope))).ToArray();
        var figure = new ArmFigure(arm[0].ArmId, scope) { Patients = seeds.SelectMany(s => s.Patients).Distinct().Count() };
        if (seeds.Select(s => MinimumCell.GetSuppressionReason(protocol.Task, s.Scored, protocol.Reporting.MinimumCell))
            .FirstOrDefault(r => r is not null) is { } reason)
            return figure with { Withheld = reason };

        var mean = Mean(protocol, seeds);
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

    private ArmDifference Compare(PredictionTable[] federated, PredictionTable[] other, PatientScope scope)
    {
        var pairs = federated.Join(other, f => f.Seed, o => o.Seed, (f, o) => (f.Seed, Scores: Pair(f, o, scope))).ToArray();
        var withheld = pairs.Any(
            p => MinimumCell.GetSuppressionReason(protocol.Task, p.Scores.First, protocol.Reporting.MinimumCell) is not null);
        var result = withheld
            ? new SeedMean(null, null, [.. pairs.Select(_ => (double?)null)], pairs.SelectMany(p => p.Scores.Patients).Distinct().Count())
            : SeedBootstrap.Difference(protocol.Task, metric, [.. pairs.Select(p => p.Scores)], protocol.Seeds[0],
                Math.Max(1, protocol.Reporting.Bootstrap));
        var interval = result.Mean is null ? null : result.Interval;
        return new ArmDifference(federated[0].Strategy ?? "", other[0].ArmId, scope)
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

    private PairedScores Pair(PredictionTable first, PredictionTable second, PatientScope scope)
    {
        var pairs = (from a in ListRows(first, scope)
                     join b in ListRows(second, scope) on a.Key equals b.Key
                     select (a, b)).ToArray();
        return new PairedScores([.. pairs.Select(p => p.a.Key)], PredictionTable.Score([.. pairs.Select(p => p.a)]),
            PredictionTable.Score([.. pairs.Select(p => p.b)]));
    }
}
