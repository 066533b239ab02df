namespace Lamella.Worker;

/// <summary>Says how well each model did in its study. The federated model's figure is the one that the report has.</summary>
/// <param name="runs">The results of the explained models at each hospital.</param>
internal sealed class StudyAccuracies(StudyProtocol protocol, ReportFindings findings, IReadOnlyList<RunResult> runs)
{
    /// <param name="results">The file of the results, which has the findings beside it.</param>
    public static StudyAccuracies Read(StudyProtocol protocol, string results, ulong seed)
    {
        var runs = ResultsFile.ReadResults(results).Runs.Where(run => run.Seed == seed);
        return new StudyAccuracies(protocol, ReportFindings.ReadOwn(Path.GetDirectoryName(results)!, protocol), [.. runs]);
    }

    /// <summary>Gets the AUC or C-index of an arm's model; null if it has none, or only a mean over classes.</summary>
    public StudyAccuracy? Find(string arm)
    {
        var run = runs.FirstOrDefault(candidate => candidate.Arm == arm);
        if (run is null || protocol.Task is not (BinaryTask or SurvivalTask))
            return null;

        var home = Average(run, protocol.Sites.Where(site => IsTrainedAt(arm, site)));
        var elsewhere = Average(run, protocol.Sites.Where(site => !IsTrainedAt(arm, site)));
        var reported = arm == ArmNames.Federated ? findings.FindFigureOfTrainingHospitals(protocol) : null;

        // A mean of the figures that hospitals have signed has no interval of its own.
        var interval = reported?.Low is null ? home ?? elsewhere : new MeanInterval(reported.Value!.Value, reported.Low, reported.High);
        if (interval is null)
            return null;
        return new StudyAccuracy(reported?.Value ?? home?.Mean, elsewhere?.Mean, interval);
    }

    private static bool IsTrainedAt(string arm, SiteSpec site) =>
        ArmNames.SiteOf(arm) is { } own ? own == site.Id.Value : site.Role == SiteRole.Train;

    private MeanInterval? Average(RunResult run, IEnumerable<SiteSpec> sites)
    {
        var results = sites.Select(site => run.FindMetric(ScopeNames.Site(site.Id), findings.Metric)).OfType<MetricResult>();
        var known = results.Where(result => result.Value is not null).ToList();
        if (known.Count == 0)
            return null;

        var mean = known.Average(result => result.Value!.Value);
        var below = MeanInterval.CombineMargins([.. known.Select(result => (result.Value - result.Low) ?? 0)]);
        var above = MeanInterval.CombineMargins([.. known.Select(result => (result.High - result.Value) ?? 0)]);
        return new MeanInterval(mean, mean - below, mean + above);
    }
}
