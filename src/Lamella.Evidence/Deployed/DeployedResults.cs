namespace Lamella.Evidence;

/// <summary>
/// Turns the scores that sites signed into results and figures. It reports each site's values and their unweighted mean; it never pools
/// patients. It gives an interval only where a site signed one for that value.
/// </summary>
internal sealed class DeployedResults
{
    private readonly DeployedHistory history;
    private readonly StudyProtocol protocol;
    private readonly ImmutableArray<string> metrics;
    private readonly List<(string Strategy, DeployedRun[] Runs)> strategies;

    /// <summary>The training sites that count in means: those with a figure for every model, so that all means cover the same.</summary>
    private readonly ImmutableArray<SiteId> counted;

    public DeployedResults(DeployedHistory history)
    {
        this.history = history;
        protocol = history.Study.Protocol;
        metrics = [.. MetricSet.For(protocol.Task).Metrics.Select(m => m.Name)];
        strategies = [.. history.Ended.GroupBy(r => r.Strategy).Select(g => (g.Key, g.ToArray()))];
        var sites = protocol.MainSites;
        var scored = history.Ended.Where(r => sites.Any(s => r.FindScore(s) is not null)).ToList();
        bool HasFigures(SiteId site, DeployedRun run) =>
            Value(run.FindScore(site)) is not null && (!protocol.Baselines.Local || Value(history.Own(site, run.Seed)) is not null);
        counted = scored.Count == 0 ? [] : [.. sites.Where(site => scored.TrueForAll(run => HasFigures(site, run)))];
    }

    private string Primary => metrics[0];

    private IEnumerable<SiteId> Sites => protocol.Sites.Select(s => s.Id).Order();

    private ulong[] Seeds => [.. history.Ended.Select(r => r.Seed).Distinct().Order()];

    /// <summary>Gets the content of results.json.</summary>
    public StudyResults Results() => new(protocol.Study, history.Study.Study, [.. FederatedRuns(), .. OwnMeans(), .. Own()]);

    /// <summary>Gets the figures that follow from the signed scores.</summary>
    public ModelFigures Measure()
    {
        var figures = new List<ArmFigure>();
        foreach (var (strategy, runs) in strategies)
            figures.AddRange(Summaries(ArmId.Federated(strategy), site => [.. runs.Select(run => run.FindScore(site))]));
        figures.AddRange(Summaries(new ArmId(ArmKind.OwnModels), site => [.. Seeds.Select(seed => history.Own(site, seed))]));
        var signed = new ModelFigures(protocol.Study, history.Study.Study, Primary) { Arms = [.. figures] };
        var withRivals = history.Ended.FirstOrDefault(run => !run.State.SentModels.IsEmpty);
        return withRivals is null ? signed : new SignedRivals(protocol, withRivals.State).AddTo(signed);
    }

    private IEnumerable<RunResult> FederatedRuns() => strategies.SelectMany(strategy => strategy.Runs).Select(ToRunResult);

    private RunResult ToRunResult(DeployedRun run) => new()
    {
        Arm = ArmNames.Federated,
        Strategy = run.Strategy,
        Seed = run.Seed,
        Rounds = run.State.Round,
        Seconds = ((run.Ended - run.Opened) ?? 0) / 1000.0,
        ModelSha256 = run.State.Model,
        Status = run.State.Status == RunStatus.Completed ? null : StatusText.ToCode(run.State.Status),
        Metrics = [.. Means(run.FindScore), .. Sites.SelectMany(site => ToMetricResults(run.FindScore(site)))],
    };

    private IEnumerable<RunResult> OwnMeans() =>
        from seed in Seeds
        let means = Means(site => history.Own(site, seed)).ToImmutableArray()
        where !means.IsEmpty
        select new RunResult { Arm = ArmNames.OwnModels, Seed = seed, Rounds = 0, Seconds = 0, Metrics = means };

    private IEnumerable<RunResult> Own() =>
        from site in Sites
        from seed in Seeds
        let own = history.Own(site, seed)
        where own is not null
        select new RunResult
        {
            Arm = ArmNames.Local(site),
            Seed = seed,
            Rounds = 0,
            Seconds = 0,
            ModelSha256 = own.Model,
            Metrics = [.. ToMetricResults(own)]
        };

    private IEnumerable<MetricResult> ToMetricResults(ModelScored? score)
    {
        if (score is null)
            return [];
        var scope = ScopeNames.Site(score.Site);
        var n = (int)score.Patients;
        return score.Withheld.Length > 0
            ? metrics.Select(m => new MetricResult(scope, m, null, null, null, n, score.Withheld))
            : score.Metrics.Select(m => new MetricResult(scope, m.Name, m.Value, m.Low, m.High, n));
    }

    private IEnumerable<MetricResult> Means(Func<SiteId, ModelScored?> scoreOf)
    {
        foreach (var metric in metrics)
        {
            var signed = counted.Select(scoreOf).Where(s => Value(s, metric) is not null).ToList();
            if (signed.Count > 0)
                yield return new MetricResult(ScopeNames.MeanOfSites, metric, signed.Average(s => Value(s, metric)), null, null,
                    (int)signed.Sum(s => s!.Patients), Sites: signed.Count);
        }
    }

    private IEnumerable<ArmFigure> Summaries(ArmId arm, Func<SiteId, ModelScored?[]> seedsOf)
    {
        var inMean = counted.Select(seedsOf).ToList();
        if (inMean.Count > 0)
        {
            var means = Enumerable.Range(0, inMean[0].Length).Select(i => Mean(inMean.Select(site => site[i]))).ToList();
            var spread = Spread.Of(means);
            var mean = new ArmFigure(arm, PatientScope.MeanOfHospitals) { Patients = inMean.Sum(Patients), Hospitals = inMean.Count };
            if (spread.Count > 0)
                yield return mean.OverSeeds(spread);
        }

        foreach (var site in Sites)
        {
            var signed = seedsOf(site).OfType<ModelScored>().ToList();
            if (signed.Count > 0)
                yield return Summary(arm.Kind == ArmKind.OwnModels ? ArmId.OwnModel(site) : arm, site, signed);
        }
    }

    private ArmFigure Summary(ArmId arm, SiteId site, List<ModelScored> signed)
    {
        var figure = new ArmFigure(arm, PatientScope.At(site)) { Patients = Patients(signed) };
        if (signed.FirstOrDefault(s => s.Withheld.Length > 0) is { } withheld)
            return figure with { Withheld = withheld.Withheld };

        // A mean over seeds has no interval: that would need the patients.
        var only = signed.Count == 1 ? signed[0].Metrics[0] : null;
        return figure.OverSeeds(Spread.Of(signed.Select(s => Value(s)))) with { Low = only?.Low, High = only?.High };
    }

    private double? Value(ModelScored? score, string? metric = null) =>
        score?.Metrics.FirstOrDefault(m => m.Name == (metric ?? Primary))?.Value;

    /// <summary>Gets the mean, or null if a value is missing: means over different hospitals are not comparable.</summary>
    private double? Mean(IEnumerable<ModelScored?> scores)
    {
        var values = scores.Select(score => Value(score)).ToList();
        return values.Contains(null) ? null : values.Average();
    }

    private static int Patients(IEnumerable<ModelScored?> seeds) => (int)seeds.Max(s => s?.Patients ?? 0);
}
