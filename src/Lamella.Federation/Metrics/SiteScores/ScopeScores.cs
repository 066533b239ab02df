namespace Lamella.Federation;

/// <summary>A model's scores on a set of test patients, with intervals and small-cell suppression.</summary>
/// <param name="Patients">Test patients.</param>
/// <param name="Withheld">Reason why values are withheld; otherwise null.</param>
/// <param name="Metrics">Every metric of the task, in the order of <see cref="MetricSet"/>.</param>
internal sealed record ScopeScores(int Patients, string? Withheld, ImmutableArray<ScoredMetric> Metrics)
{
    /// <summary>
    /// Gets whether a hospital's figures take its folds together, as the totals do, so that its predictions reproduce them. Earlier
    /// releases took the mean over folds, except for R².
    /// </summary>
    internal static bool JoinsFolds(StudyProtocol protocol) =>
        protocol.Split is CrossValidation && (protocol.Task is RegressionTask || !protocol.HasOlderTotals);

    /// <summary>
    /// Scores patients, with intervals, unless a cell is too small (<see cref="MinimumCell"/>). Draws depend only on seed and scope, so
    /// that all arms of a seed are resampled alike, in simulations and at real sites.
    /// </summary>
    /// <param name="patients">The test patients, in order of site and id.</param>
    /// <param name="seed">Seed of the draws. At a real site it is secret, as each interval is an equation over the drawn patients.</param>
    /// <param name="scope">The patients' scope; see <see cref="ScopeNames"/>.</param>
    public static ScopeScores Of(StudyProtocol protocol, ScoredPatients patients, ulong seed, string scope)
    {
        var metrics = MetricSet.For(protocol.Task).Metrics;
        if (MinimumCell.GetSuppressionReason(protocol.Task, patients, protocol.Reporting.MinimumCell) is { } reason)
            return new ScopeScores(patients.Distinct.Count, reason, [.. metrics.Select(m => new ScoredMetric(m.Name, null, null, null))]);
        var draws = DrawsOf(protocol, patients, seed, scope);
        return new ScopeScores(patients.Distinct.Count, null, [.. metrics.Select(metric =>
            MinimumCell.TellsFew(metric.Name, patients, protocol.Reporting.MinimumCell) ? new ScoredMetric(metric.Name, null, null, null)
                : Measure(metric, protocol.Task, patients, draws))]);
    }

    /// <summary>Gets the first metric however few the patients are, so it must not leave their hospital.</summary>
    internal static ScoredMetric MeasureUnsuppressed(StudyProtocol protocol, ScoredPatients patients, ulong seed, string scope) =>
        Measure(MetricSet.For(protocol.Task).Primary, protocol.Task, patients, DrawsOf(protocol, patients, seed, scope));

    private static BootstrapDraws DrawsOf(StudyProtocol protocol, ScoredPatients patients, ulong seed, string scope) =>
        new(seed, scope, Bootstrap.Strata(protocol.Task, patients), Math.Max(1, protocol.Reporting.Bootstrap));

    private static ScoredMetric Measure(Metric metric, TaskSpec task, ScoredPatients patients, BootstrapDraws draws)
    {
        var value = metric.Compute(patients);
        var interval = value is null ? null
            : metric.Name == MetricNames.Auc ? AucInterval.Of(task, patients)
            : Bootstrap.Percentile95(Bootstrap.Replicates(metric.Prepare(patients), draws))?.Including(value);
        return new ScoredMetric(metric.Name, value, interval?.Low, interval?.High);
    }
}
