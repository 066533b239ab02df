namespace Lamella.Evidence;

/// <summary>
/// Turns the scores that sites signed into results and comparisons. It reports each site's values and their unweighted mean; it never pools
/// patients. It gives an interval only where a site signed one for that value.
/// </summary>
internal sealed class DeployedResults
{
    private readonly DeployedHistory history;
    private readonly StudyProtocol protocol;
    private readonly ImmutableArray<string> metrics;
    private readonly List<(string Strategy, DeployedRun[] Runs)> strategies;

    /// <summary>The models of each run.</summary>
    private readonly ImmutableArray<string> runArms;

    public DeployedResults(DeployedHistory history)
    {
        this.history = history;
        protocol = history.Study.Protocol;
        metrics = [.. MetricSet.For(protocol.Task).Metrics.Select(m => m.Name)];
        strategies = [.. history.Ended.GroupBy(r => r.Strategy).Select(g => (g.Key, g.ToArray()))];
        runArms = [.. ArmNames.ScoredBySites(protocol, trains: true).Where(a => a != ArmNames.OwnModels)];
        var sites = protocol.MainSites;
        var scored = history.Ended.Where(r => sites.Any(s => r.FindScore(s) is not null)).ToList();
        Counted = scored.Count == 0 ? [] : [.. sites.Where(site => scored.All(run =>
            runArms.All(arm => Value(run.FindScore(site, arm)) is not null)
            && (!protocol.Baselines.Local || Value(history.Own(site, run.Seed)) is not null)))];

        // A hospital that tested a single patient of an outcome signs no variance, and would pretend to know its result exactly.
        if (Counted.RemoveAll(site => scored.TrueForAll(run => run.FindScore(site)?.Difference is null)) is { IsEmpty: false } varied)
            Counted = varied;
    }

    /// <summary>
    /// Gets the training sites that count in means: those with a primary metric for every model. Means of different models thus cover the
    /// same sites.
    /// </summary>
    public ImmutableArray<SiteId> Counted { get; }

    private string Primary => metrics[0];

    private IEnumerable<SiteId> Sites => protocol.Sites.Select(s => s.Id).Order();

    private ulong[] Seeds => [.. history.Ended.Select(r => r.Seed).Distinct().Order()];

    /// <summary>Gets the content of results.json.</summary>
    public StudyResults Results() => new(protocol.Study, history.Study.Study, [.. FederatedRuns(), .. OwnMeans(), .. Own()]);

    /// <summary>Gets the figures that follow from the signed scores.</summary>
    /// <param name="comparesOwnModels">Whether the differences from own models are wanted. Otherwise the totals give them.</param>
    public ModelFigures Measure(bool comparesOwnModels)
    {
        IEnumerable<ArmFigure> figures =
        [
            .. from strategy in strategies
               from arm in runArms
               let id = RowNames.ReadArm(arm, strategy.Strategy)
               from figure in Summaries(id, site => [.. strategy.Runs.Select(r => r.FindScore(site, arm))])
               select figure,
            .. Summaries(new ArmId(ArmKind.OwnModels), site => [.. Seeds.Select(seed => history.Own(site, seed))]),
        ];
        var compared = comparesOwnModels ? strategies.Where(s => s.Runs.All(run => run.State.Samples.Count > 1)) : [];
        return new ModelFigures(protocol.Study, history.Study.Study, Primary)
        {
            Arms = protocol.Setting.AddIntervalOfMean([.. figures]),
            Differences = [.. compared.SelectMany(s => Differences(s.Strategy, s.Runs))],
        };
    }

    private IEnumerable<RunResult> FederatedRuns() =>
        from run in strategies.SelectMany(s => s.Runs)
        from arm in runArms
        select ToRunResult(run, arm);

    private RunResult ToRunResult(DeployedRun run, string arm)
    {
        var result = new RunResult
        {
            Arm = arm,
            Strategy = run.Strategy,
            Seed = run.Seed,
            Rounds = 0,
            Seconds = 0,
            Status = run.State.Status == RunStatus.Completed ? null : StatusText.ToCode(run.State.Status),
            Metrics = [.. Means(site => run.FindScore(site, arm)), .. Sites.SelectMany(site => ToMetricResults(run.FindScore(site, arm)))],
        };
        if (arm != ArmNames.Federated)
            return result;

        var milliseconds = (run.Ended - run.Opened) ?? 0;
        return result with { Rounds = run.State.Round, Seconds = milliseconds / 1000.0, ModelSha256 = run.State.Model };
    }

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
            var signed = Counted.Select(scoreOf).Where(s => Value(s, metric) is not null).ToList();
            if (signed.Count > 0)
                yield return new MetricResult(ScopeNames.MeanOfSites, metric, signed.Average(s => Value(s, metric)), null, null,
                    (int)signed.Sum(s => s!.Patients), Sites: signed.Count);
        }
    }

    private IEnumerable<ArmFigure> Summaries(ArmId arm, Func<SiteId, ModelScored?[]> seedsOf)
    {
        var counted = Counted.Select(seedsOf).ToList();
        if (counted.Count > 0)
        {
            var means = Enumerable.Range(0, counted[0].Length).Select(i => Mean(counted.Select(c => c[i]))).ToList();
            var spread = Spread.Of(means);
            var mean = new ArmFigure(arm, PatientScope.MeanOfHospitals) { Patients = counted.Sum(Patients), Hospitals = counted.Count };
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

    private IEnumerable<ArmDifference> Differences(string strategy, DeployedRun[] runs) => OwnModelComparer.Measure(
        protocol, strategy, [.. history.Study.TrainingSites.Select(site => new OwnModelDifference(
            site, Patients(runs.Select(r => r.FindScore(site))),
            [.. runs.Select(run => new SeedDifference(run.Seed, Value(run.FindScore(site)) - Value(history.Own(site, run.Seed))))],
            runs.Select(r => r.FindScore(site)?.Difference).FirstOrDefault(d => d is not null)))], Counted,
        runs.Where(run => FoldFits.FindLeader(protocol, run.State.Run) is null)
            .Any(run => protocol.Plan.Recipe.HasConverged(protocol.Strategies.First(s => s.Name == strategy), run.Rounds) is not true));

    private double? Value(ModelScored? score, string? metric = null) =>
        score?.Metrics.FirstOrDefault(m => m.Name == (metric ?? Primary))?.Value;

    private double? Mean(IEnumerable<ModelScored?> scores) => OwnModelComparer.Mean(scores.Select(s => Value(s)));

    private static int Patients(IEnumerable<ModelScored?> seeds) => (int)seeds.Max(s => s?.Patients ?? 0);
}
