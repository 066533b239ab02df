namespace Lamella.Worker;

/// <summary>Reads from a simulated study's results how well each model did.</summary>
/// <param name="results">The file of the results.</param>
internal sealed class StudyAccuracies(StudyProtocol protocol, string results, ulong seed)
{
    private readonly string metric = protocol.Task is SurvivalTask ? MetricNames.CIndex : MetricNames.Auc;
    private readonly List<RunResult> runs = [.. ResultsFile.ReadResults(results).Runs.Where(r => r.Seed == seed)];

    /// <summary>Gets the accuracy of an arm's model; null if it has none, or only a mean over classes.</summary>
    public StudyAccuracy? Find(string arm)
    {
        if (protocol.Task is MulticlassTask || runs.FirstOrDefault(r => r.Arm == arm) is not { } run)
            return null;
        var isHome = run.Metrics.Where(m => m.Name == metric && m.Value is not null && ScopeNames.SiteOf(m.Scope) is not null)
            .ToLookup(m => IsTrainedAt(run.Arm, ScopeNames.SiteOf(m.Scope)!));

        // The report's headline covers all patients. Without totals, it is the mean over the hospitals that tested enough patients.
        var scope = protocol.Plan.HasTotals ? ScopeNames.Pooled : ScopeNames.MeanOfSites;
        var reported = run.Metrics.FirstOrDefault(m => arm == ArmNames.Federated && m.Name == metric && m.Scope == scope);
        MetricResult[] basis = reported is { Value: not null, Low: not null } ? [reported] : [.. isHome[isHome.Contains(true)]];
        return basis.Length == 0 ? null : new StudyAccuracy(reported?.Value ?? isHome[true].Average(m => m.Value),
            isHome[false].Average(m => m.Value), IntervalOf(basis));
    }

    /// <summary>Gets the interval of a mean over hospitals from those of the hospitals.</summary>
    private static MeanInterval IntervalOf(MetricResult[] hospitals)
    {
        var mean = hospitals.Average(m => m.Value!.Value);
        double Half(Func<MetricResult, double?> end) =>
            Math.Sqrt(hospitals.Sum(m => Math.Pow(m.Value!.Value - (end(m) ?? m.Value.Value), 2))) / hospitals.Length;
        return new MeanInterval(mean, mean - Half(m => m.Low), mean + Half(m => m.High));
    }

    private bool IsTrainedAt(string arm, string site) => ArmNames.SiteOf(arm) is { } own ? own == site
        : protocol.Sites.First(s => s.Id.Value == site).Role == SiteRole.Train;
}
